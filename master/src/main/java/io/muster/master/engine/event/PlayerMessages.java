package io.muster.master.engine.event;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.mailbox.LatestReply;
import io.muster.master.engine.mailbox.MailboxMessage;

/**
 * Writes the messages to players. Session nodes forward them without decoding them, so each is a complete frame. The
 * sentence of a refusal is therefore replicated state, and a build that changes one produces another digest.
 */
public final class PlayerMessages
{
    private final MailboxMessage message = new MailboxMessage();
    private final MailboxEvents mailboxes;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final LatestReply latestReply;
    private final ReplyWriter writer;

    public PlayerMessages(final MailboxEvents mailboxes, final Directories directories)
    {
        this.mailboxes = mailboxes;
        users = directories.users();
        instances = directories.instances();
        latestReply = new LatestReply(users);
        writer = new ReplyWriter(directories);
    }

    /** Replies to a request for a seat, which the user now has. */
    void seatGranted(final int user, final long requestSeq, final long eventSeq)
    {
        final int instance = instances.byId(users.instanceId(user));
        final int type = instances.type(instance);
        final int seatsMax = instances.seatsMax(instance);
        begin(requestSeq, eventSeq);
        writer.seatGranted(message, instances.id(instance), type, users.seat(user), seatsMax);
        if (requestSeq == 0)
        {
            mailboxes.deliver(user, message);
        }
        else if (mailboxes.deliverReply(user, message))
        {
            latestReply.setSeated(user, requestSeq, eventSeq, type, seatsMax);
        }
    }

    /** Replies to a request to leave, or reports a seat that was lost without a request (requestSeq 0). */
    void seatClosed(
        final int user, final long requestSeq, final long eventSeq, final long instanceId, final SeatReason reason)
    {
        begin(requestSeq, eventSeq);
        writer.seatClosed(message, instanceId, reason);
        if (requestSeq == 0)
        {
            mailboxes.deliver(user, message);
        }
        else if (mailboxes.deliverReply(user, message))
        {
            latestReply.setLeft(user, requestSeq, eventSeq, instanceId);
        }
    }

    /** Replies to a request with a refusal. */
    void refused(final int user, final long requestSeq, final RefusalCode code)
    {
        final long eventSeq = users.nextEventSeq(user);
        begin(requestSeq, eventSeq);
        writer.refused(message, code);
        if (mailboxes.deliverReply(user, message))
        {
            latestReply.setRefused(user, requestSeq, eventSeq, code);
        }
    }

    /** Refuses a request that is not the user's next one. The refusal is sent once and not stored. */
    void refusedOnce(final Node session, final long userId, final long requestSeq, final RefusalCode code)
    {
        begin(requestSeq, 0);
        writer.refused(message, code);
        mailboxes.sendOnce(session, userId, message);
    }

    private void begin(final long requestSeq, final long eventSeq)
    {
        message.set(eventSeq, requestSeq, MailboxMessage.ORDERED, 0);
    }
}
