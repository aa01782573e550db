package io.muster.master.engine.event;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResyncEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserMessageEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.mailbox.LatestReply;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.mailbox.Mailboxes;
import io.muster.master.engine.slab.Slab;

import java.util.function.Consumer;

/**
 * Delivers messages to users. Each message stays in the user's mailbox until the user has received it, and is sent to
 * the session node that forwards it.
 * <p>
 * When a mailbox is full, first the messages of topics are dropped, then all others. The user then receives Resync and
 * reads its state again. Resync takes no room in the mailbox, because its number is a field of the user's record.
 */
public final class MailboxEvents implements Feature
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UserMessageEncoder userMessage = new UserMessageEncoder();
    private final ResyncEncoder resync = new ResyncEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MailboxMessage copy = new MailboxMessage();
    private final Mailboxes mailboxes;
    private final UserDirectory users;
    private final ReplyFields replies;
    private final LatestReply latestReply;
    private final ReplyWriter writer;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    /** Records that the replies in the users' records would take in mailboxes: they count towards the same limits. */
    private int replyRecords;

    MailboxEvents(final Mailboxes mailboxes, final Directories directories, final OutboxWriter outboxes)
    {
        this.mailboxes = mailboxes;
        users = directories.users();
        replies = users.replies();
        latestReply = new LatestReply(users);
        writer = new ReplyWriter(directories);
        nodes = directories.nodes();
        this.outboxes = outboxes;
    }

    /** Returns the number of records that the messages of all users take. */
    public int records()
    {
        return mailboxes.records() + replyRecords;
    }

    /** Counts the replies again, because they may have other lengths in the new level. */
    @Override
    public void onLevelRaised(final int levelBefore)
    {
        countReplies();
    }

    /** Counts the replies in the users' records, as after a restore. */
    public void countReplies()
    {
        replyRecords = 0;
        final Slab slab = users.table().slab();
        for (int user = slab.next(0); user != Slab.NONE; user = slab.next(user + 1))
        {
            replyRecords += replyRecords(user);
        }
    }

    private int replyRecords(final int user)
    {
        return latestReply.isStored(user) ?
            Mailboxes.recordsOf(writer.lengthOf(latestReply.kind(user), latestReply.code(user))) : 0;
    }

    /** Delivers a message with the latest event number of the user. */
    void deliver(final int user, final MailboxMessage message)
    {
        if (admit(user, message))
        {
            add(user, message);
        }
    }

    /**
     * Delivers a reply.
     *
     * @return true if it must be stored as the {@link LatestReply}; false if there is no room for it.
     */
    boolean deliverReply(final int user, final MailboxMessage message)
    {
        final boolean isAdmitted = admit(user, message);
        replyRecords += isAdmitted ? Mailboxes.recordsOf(message) : 0;
        return isAdmitted;
    }

    /** Sends a message and makes room for it. Drops others if necessary, and itself if there is no room in total. */
    private boolean admit(final int user, final MailboxMessage message)
    {
        outboxes.observer().onUserMessage(users.id(user), message);
        if (message.topic() != MailboxMessage.ORDERED && replies.hasMailbox(user))
        {
            mailboxes.removeTopic(users.id(user), message.topic());
        }
        send(user, message);
        moveReplyToMailbox(user);
        final int records = Mailboxes.recordsOf(message);
        if (hasRoomFor(user, records))
        {
            return true;
        }
        mailboxes.removeTopics(users.id(user));
        if (!hasRoomFor(user, records))
        {
            mailboxes.removeUpTo(users.id(user), Long.MAX_VALUE);
        }
        replies.setResync(user, users.nextEventSeq(user));
        sendResync(user);
        return hasRoomFor(user, records);
    }

    /** Only the latest message can be in the user's record. It had room before, and takes as much in the mailbox. */
    private void moveReplyToMailbox(final int user)
    {
        if (latestReply.isStored(user))
        {
            readReply(user);
            removeReply(user);
            add(user, copy);
        }
    }

    /** Removes the reply from the user's record. */
    private void removeReply(final int user)
    {
        replyRecords -= replyRecords(user);
        latestReply.clear(user);
    }

    private void readReply(final int user)
    {
        copy.set(latestReply.eventSeq(user), latestReply.requestSeq(user), MailboxMessage.ORDERED, 0);
        switch (latestReply.kind(user))
        {
            case SEATED -> writer.seatGranted(copy, latestReply.instanceId(user), latestReply.type(user),
                latestReply.seat(user), latestReply.seatsMax(user));
            case LEFT -> writer.seatClosed(copy, latestReply.instanceId(user), SeatReason.LEFT);
            default -> writer.refused(copy, latestReply.code(user));
        }
    }

    private boolean hasRoomFor(final int user, final int messageRecords)
    {
        final int recordsOfUser = replies.hasMailbox(user) ? mailboxes.records(users.id(user)) : 0;
        return mailboxes.hasRoom(recordsOfUser + messageRecords, records() + messageRecords);
    }

    private void add(final int user, final MailboxMessage message)
    {
        mailboxes.add(users.id(user), message);
        replies.setHasMailbox(user, true);
    }

    /** Stores a message of an earlier build's snapshot, if there is room. */
    public void restore(final int user, final MailboxMessage message)
    {
        if (hasRoomFor(user, Mailboxes.recordsOf(message)))
        {
            add(user, message);
        }
    }

    /** Removes all messages of a user, and passes each to a consumer, oldest first. */
    public void takeAll(final int user, final Consumer<MailboxMessage> consumer)
    {
        for (int it = mailboxes.first(users.id(user)); it != Mailboxes.NONE; it = mailboxes.next(it))
        {
            mailboxes.read(it, copy);
            consumer.accept(copy);
        }
        if (latestReply.isStored(user))
        {
            readReply(user);
            consumer.accept(copy);
        }
        clear(user);
    }

    /** Sends a message without storing it. */
    void sendOnce(final Node session, final long userId, final MailboxMessage message)
    {
        userMessage.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .userId(userId)
            .eventSeq(message.eventSeq())
            .requestSeq(message.requestSeq())
            .putMessage(message.buffer(), 0, message.length());
        outboxes.send(session, HEADER_BYTES + userMessage.encodedLength());
    }

    /** Handles an acknowledgement of all messages up to an event number; 0 acknowledges nothing. */
    public void onAck(final int user, final long eventSeq)
    {
        if (eventSeq > 0)
        {
            replies.setSendsAcks(user);
            acknowledge(user, eventSeq);
        }
    }

    /** Removes all messages up to an event number. */
    public void acknowledge(final int user, final long eventSeq)
    {
        if (latestReply.isStored(user) && latestReply.eventSeq(user) <= eventSeq)
        {
            removeReply(user);
        }
        removeUpTo(user, eventSeq);
        if (replies.resyncSeq(user) != 0 && replies.resyncSeq(user) <= eventSeq)
        {
            replies.setResync(user, 0);
        }
    }

    private void removeUpTo(final int user, final long eventSeq)
    {
        if (replies.hasMailbox(user))
        {
            mailboxes.removeUpTo(users.id(user), eventSeq);
            replies.setHasMailbox(user, mailboxes.first(users.id(user)) != Mailboxes.NONE);
        }
    }

    /**
     * Removes the messages that a new request acknowledges. This only affects players that never send acknowledgements.
     * Since the number of their requests without a reply is limited, they have received all replies but the latest few.
     *
     * @param unansweredMax maximum number of such requests, the new one included.
     */
    public void acknowledgeByRequest(final int user, final int unansweredMax)
    {
        if (!replies.sendsAcks(user))
        {
            acknowledge(user, replySeqBefore(user, unansweredMax - 1));
        }
    }

    /** Returns the event number of the latest reply that has so many replies after it, or 0. */
    private long replySeqBefore(final int user, final int laterReplies)
    {
        final boolean isReplyStored = latestReply.isStored(user);
        if (isReplyStored && laterReplies == 0)
        {
            return latestReply.eventSeq(user);
        }
        return replies.hasMailbox(user) ?
            mailboxes.replySeqBefore(users.id(user), laterReplies - (isReplyStored ? 1 : 0)) : 0;
    }

    /** Removes all messages of a user that is removed. */
    public void removeAll(final int user)
    {
        outboxes.observer().onMailboxRemoved(users.id(user));
        clear(user);
    }

    private void clear(final int user)
    {
        if (latestReply.isStored(user))
        {
            removeReply(user);
        }
        removeUpTo(user, Long.MAX_VALUE);
    }

    /** Sends all messages that the user has not received, in the order of their event numbers. */
    public void sendAll(final int user)
    {
        final long resyncSeq = replies.resyncSeq(user);
        long sentSeq = 0;
        int message = replies.hasMailbox(user) ? mailboxes.first(users.id(user)) : Mailboxes.NONE;
        while (message != Mailboxes.NONE)
        {
            sentSeq = sendResyncBetween(user, sentSeq, mailboxes.eventSeq(message));
            mailboxes.read(message, copy);
            send(user, copy);
            message = mailboxes.next(message);
        }
        if (latestReply.isStored(user))
        {
            sentSeq = sendResyncBetween(user, sentSeq, latestReply.eventSeq(user));
            readReply(user);
            send(user, copy);
        }
        if (resyncSeq > sentSeq)
        {
            sendResync(user);
        }
    }

    /** Sends Resync if its number is between those of two messages. @return the number of the next message. */
    private long sendResyncBetween(final int user, final long sentSeq, final long nextSeq)
    {
        if (replies.resyncSeq(user) > sentSeq && replies.resyncSeq(user) < nextSeq)
        {
            sendResync(user);
        }
        return nextSeq;
    }

    /**
     * Sends the reply to a request again.
     *
     * @return false if the user has received it or it was dropped.
     */
    public boolean resendReply(final int user, final long requestSeq)
    {
        if (latestReply.isStored(user) && latestReply.requestSeq(user) == requestSeq)
        {
            readReply(user);
            send(user, copy);
            return true;
        }
        final int message = replies.hasMailbox(user) ? mailboxes.replyTo(users.id(user), requestSeq) : Mailboxes.NONE;
        if (message != Mailboxes.NONE)
        {
            mailboxes.read(message, copy);
            send(user, copy);
        }
        return message != Mailboxes.NONE;
    }

    private void send(final int user, final MailboxMessage message)
    {
        sendOnce(nodes.byId(users.nodeId(user)), users.id(user), message);
    }

    private void sendResync(final int user)
    {
        resync.wrapAndApplyHeader(copy.buffer(), 0, header)
            .eventSeq(replies.resyncSeq(user))
            .requestSeq(replies.resyncRequestSeq(user));
        copy.set(replies.resyncSeq(user), 0, MailboxMessage.ORDERED, HEADER_BYTES + resync.encodedLength());
        send(user, copy);
    }
}
