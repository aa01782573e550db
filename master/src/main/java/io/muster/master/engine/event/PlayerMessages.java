package io.muster.master.engine.event;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.mailbox.LatestReply;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The one way to answer or notify a player. It numbers each message, converts it to the feature level, sends it, and
 * keeps it in the user's mailbox until the player has acknowledged it.
 * <p>
 * Encode a message into {@link #buffer} from index 0, without its numbers, and then call {@link #reply} or
 * {@link #notify}. Each request must get exactly one {@link #reply} or {@link #refuse}.
 * <p>
 * Session nodes forward the messages without decoding them, so each is a complete frame. The sentence of a refusal is
 * therefore replicated state, and a build that changes one produces another digest.
 */
public final class PlayerMessages
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MailboxMessage message = new MailboxMessage();
    private final MailboxEvents mailboxes;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final LatestReply latestReply;
    private final ReplyWriter writer;
    private final RefusalCounts refusals;

    PlayerMessages(final MailboxEvents mailboxes, final Directories directories, final RefusalCounts refusals)
    {
        this.refusals = refusals;
        this.mailboxes = mailboxes;
        users = directories.users();
        instances = directories.instances();
        latestReply = new LatestReply(users);
        writer = new ReplyWriter(directories);
    }

    /** Returns the buffer for the next message, which has {@link MailboxMessage#BYTES_MAX} bytes. */
    public MutableDirectBuffer buffer()
    {
        return message.buffer();
    }

    /** Returns the header encoder for the next message. */
    public MessageHeaderEncoder header()
    {
        return header;
    }

    /**
     * Replies to the user's latest request with the message in the buffer.
     *
     * @param requestSeqOffset the encoder's {@code requestSeqEncodingOffset()}.
     * @param eventSeqOffset   the encoder's {@code eventSeqEncodingOffset()}.
     * @param length           the encoder's {@code limit()}.
     */
    public void reply(final int user, final int requestSeqOffset, final int eventSeqOffset, final int length)
    {
        final long requestSeq = users.requestSeq(user);
        message.buffer().putLong(HEADER_BYTES + requestSeqOffset, requestSeq, ByteOrder.LITTLE_ENDIAN);
        deliver(user, requestSeq, MailboxMessage.ORDERED, eventSeqOffset, length);
    }

    /**
     * Sends the message in the buffer, which the user has not requested.
     *
     * @param topic          {@link MailboxMessage#ORDERED}, or a topic of which only the newest message is kept.
     * @param eventSeqOffset the encoder's {@code eventSeqEncodingOffset()}.
     * @param length         the encoder's {@code limit()}.
     */
    public void notify(final int user, final int topic, final int eventSeqOffset, final int length)
    {
        deliver(user, 0, topic, eventSeqOffset, length);
    }

    private void deliver(
        final int user, final long requestSeq, final int topic, final int eventSeqOffset, final int length)
    {
        begin(requestSeq, users.nextEventSeq(user));
        message.buffer().putLong(HEADER_BYTES + eventSeqOffset, message.eventSeq(), ByteOrder.LITTLE_ENDIAN);
        writer.finish(message, topic, length - HEADER_BYTES);
        mailboxes.deliver(user, message);
    }

    /** Refuses the user's latest request, and counts the refusal. */
    public void refuse(final int user, final RefusalCode code)
    {
        refuse(user, users.requestSeq(user), code);
    }

    /** Refuses a request that has waited, and counts the refusal. */
    public void refuse(final int user, final long requestSeq, final RefusalCode code)
    {
        refused(user, requestSeq, code, CauseText.NONE);
        refusals.count(code);
    }

    /** Replies to a request for a seat, which the user now has. */
    void seatGranted(final int user, final long requestSeq, final long eventSeq, final boolean keepsTicket)
    {
        final int instance = instances.byId(users.instanceId(user));
        final int type = instances.type(instance);
        final int seatsMax = instances.seatsMax(instance);
        final long code = instances.rooms().code(instance);
        begin(requestSeq, eventSeq);
        writer.seatGranted(message, instances.id(instance), type, users.seat(user), seatsMax, code, keepsTicket);
        if (requestSeq == 0 || code != Keyword.NONE || keepsTicket) // The latest reply has no fields for these.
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
        final int user,
        final long requestSeq,
        final long eventSeq,
        final long instanceId,
        final SeatReason reason,
        final DirectBuffer text)
    {
        begin(requestSeq, eventSeq);
        writer.seatClosed(message, instanceId, reason, text);
        if (requestSeq == 0)
        {
            mailboxes.deliver(user, message);
        }
        else if (mailboxes.deliverReply(user, message))
        {
            latestReply.setLeft(user, requestSeq, eventSeq, instanceId);
        }
    }

    /** Reports that the seat which a transfer has promised does not follow. */
    void transferLost(final int user, final long eventSeq, final long instanceId, final SeatReason reason)
    {
        begin(0, eventSeq);
        writer.seatClosed(message, instanceId, reason);
        message.set(eventSeq, 0, MailboxMessage.TRANSFER_LOST, message.length());
        mailboxes.deliver(user, message);
    }

    /** Replies to a request with a refusal. */
    void refused(final int user, final long requestSeq, final RefusalCode code, final DirectBuffer text)
    {
        final long eventSeq = users.nextEventSeq(user);
        begin(requestSeq, eventSeq);
        writer.refused(message, code, text);
        if (text.capacity() > 0) // The latest reply has no field for a text.
        {
            mailboxes.deliver(user, message);
        }
        else if (mailboxes.deliverReply(user, message))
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
