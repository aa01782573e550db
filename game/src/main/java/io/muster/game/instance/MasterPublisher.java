package io.muster.game.instance;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.InstanceEndedEncoder;
import io.muster.codecs.InstanceNotStartedEncoder;
import io.muster.codecs.InstanceOverEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.SeatDeclinedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedEncoder;
import io.muster.codecs.seat.Causes;
import io.muster.game.AttributeSchema;
import io.muster.game.InstanceDescription;
import io.muster.game.journal.MessageConverter;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * Publishes a worker's commands for the master to a ring buffer that the game agent reads. The type id of a ring
 * message is the incarnation of the worker.
 * <p>
 * A command must not be lost. So a worker reads no events while the ring buffer is half full. Commands that do not fit
 * are queued here, and the worker does nothing else until they are sent.
 */
public final class MasterPublisher
{
    /** Type id of a message for the game agent itself, with the id of an instance that this worker has removed. */
    public static final int INSTANCE_REMOVED = Integer.MAX_VALUE;

    /** A queued message follows its type id. */
    private static final int MESSAGE_OFFSET = 8;
    private static final int MESSAGE_BYTES_MAX = 1024;
    /** The commands of one duty cycle must fit, even if every game releases all of its players in it. */
    private static final int WAITING_BYTES_MAX = ExpandableRingBuffer.MAX_CAPACITY;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstanceStartedEncoder instanceStarted = new InstanceStartedEncoder();
    private final InstanceNotStartedEncoder instanceNotStarted = new InstanceNotStartedEncoder();
    private final SeatAcceptedEncoder seatAccepted = new SeatAcceptedEncoder();
    private final SeatDeclinedEncoder seatDeclined = new SeatDeclinedEncoder();
    private final SeatReleasedEncoder seatReleased = new SeatReleasedEncoder();
    private final InstanceEndedEncoder instanceEnded = new InstanceEndedEncoder();
    private final InstanceOverEncoder instanceOver = new InstanceOverEncoder();
    private final ReportResultEncoder reportResult = new ReportResultEncoder();
    private final DescribeInstanceEncoder describeInstance = new DescribeInstanceEncoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_OFFSET + MESSAGE_BYTES_MAX]);
    private final ExpandableRingBuffer waiting = new ExpandableRingBuffer(0, WAITING_BYTES_MAX, false);
    private final ExpandableRingBuffer.MessageConsumer toRing = this::sendWaiting;
    private final RingBuffer ring;
    private int incarnation = 1;
    private int level;

    public MasterPublisher(final RingBuffer ring)
    {
        this.ring = ring;
    }

    /** Sets the incarnation of the worker for the following commands. The game agent numbers incarnations from 1. */
    public void incarnation(final int newIncarnation)
    {
        incarnation = newIncarnation;
    }

    /** Sets the feature level of the master, which is the version of its events. */
    public void level(final int newLevel)
    {
        level = newLevel;
    }

    /** True if the master knows InstanceOver, and the causes for which single seats end. */
    boolean closesSeatsInOrder()
    {
        return level >= Causes.SINCE_VERSION;
    }

    /** Returns the code for a cause, or the earlier code while the cluster does not know the cause. */
    public RefusalCode atLevel(final RefusalCode code, final RefusalCode earlier)
    {
        return level >= Causes.SINCE_VERSION ? code : earlier;
    }

    /** True if there is room for the commands that further events cause. */
    public boolean hasRoom()
    {
        return ring.size() < ring.capacity() / 2;
    }

    /** Sends queued commands while there is room. Returns false if some remain. */
    public boolean sendWaiting()
    {
        if (!waiting.isEmpty())
        {
            waiting.consume(toRing, Integer.MAX_VALUE);
        }
        return waiting.isEmpty();
    }

    /** Notifies the game agent that the worker has removed an instance. */
    public void instanceRemoved(final long instanceId)
    {
        message.putLong(MESSAGE_OFFSET, instanceId);
        send(INSTANCE_REMOVED, Long.BYTES);
    }

    public void instanceStarted(final long instanceId)
    {
        instanceStarted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId);
        send(instanceStarted.encodedLength());
    }

    public void instanceNotStarted(final long instanceId, final RefusalCode code)
    {
        instanceNotStarted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).code(code);
        send(instanceNotStarted.encodedLength());
    }

    /** @param eventSeq of the offer, as in the other commands about a seat. */
    public void seatAccepted(final long instanceId, final long userId, final long eventSeq)
    {
        seatAccepted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .eventSeq(eventSeq);
        send(seatAccepted.encodedLength());
    }

    /**
     * @param code the host's reason, or NONE if the game has declined the player.
     * @param text from the game, or empty.
     */
    public void seatDeclined(
        final long instanceId, final long userId, final long eventSeq, final RefusalCode code, final String text)
    {
        seatDeclined.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .code(code).eventSeq(eventSeq).text(text);
        send(seatDeclined.encodedLength());
    }

    void seatReleased(
        final long instanceId, final long userId, final long eventSeq, final SeatReason reason, final String text)
    {
        seatReleased.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .eventSeq(eventSeq).reason(reason).text(text);
        send(seatReleased.encodedLength());
    }

    void instanceOver(final long instanceId, final SeatReason reason)
    {
        instanceOver.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).reason(reason);
        send(instanceOver.encodedLength());
    }

    public void instanceEnded(final long instanceId, final SeatReason reason)
    {
        instanceEnded.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).reason(reason);
        send(instanceEnded.encodedLength());
    }

    void reportResult(final long instanceId, final int[] ranks)
    {
        final ReportResultEncoder.SeatsEncoder seats = reportResult.wrapAndApplyHeader(message, MESSAGE_OFFSET, header)
            .instanceId(instanceId).seatsCount(ranks.length);
        for (final int rank : ranks)
        {
            seats.next().rank((short)rank);
        }
        reportResult.playersCount(0);
        send(reportResult.encodedLength());
    }

    /**
     * Sends the instance's description if it has changed and there is room; otherwise a later tick retries. A game that
     * changes its description at every tick thus causes one command per second.
     *
     * @return true if it was sent.
     */
    boolean describe(final long instanceId, final InstanceDescription description)
    {
        if (!description.isChanged() || !hasRoom())
        {
            return false;
        }
        describeInstance.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .isLocked(BooleanType.FALSE).isUnlisted(BooleanType.FALSE).spectatorsMax(0);
        encode(description);
        describeInstance.putLabel(message, 0, 0);
        send(describeInstance.encodedLength());
        description.markSent();
        return true;
    }

    private void encode(final InstanceDescription description)
    {
        final AttributeSchema schema = description.schema();
        final DescribeInstanceEncoder.AttributesEncoder attributes =
            describeInstance.attributesCount(description.attributeCount());
        for (int i = 0; i < schema.attributes().size(); i++)
        {
            if (description.isSet(i))
            {
                attributes.next()
                    .name(Keyword.of(schema.attributes().get(i).name()))
                    .value(MessageConverter.valueOf(description, i));
            }
        }
        final DescribeInstanceEncoder.TagsEncoder tags = describeInstance.tagsCount(description.tagCount());
        for (int i = 0; i < schema.tags().size(); i++)
        {
            if (description.isTagged(i))
            {
                tags.next().name(Keyword.of(schema.tags().get(i)));
            }
        }
    }

    private void send(final int encodedLength)
    {
        send(incarnation, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    private void send(final int typeId, final int length)
    {
        if (!waiting.isEmpty() || !ring.write(typeId, message, MESSAGE_OFFSET, length))
        {
            message.putInt(0, typeId);
            if (!waiting.append(message, 0, MESSAGE_OFFSET + length))
            {
                throw new IllegalStateException("the queue of commands to the master is full");
            }
        }
    }

    private boolean sendWaiting(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        return ring.write(buffer.getInt(offset), buffer, offset + MESSAGE_OFFSET, length - MESSAGE_OFFSET);
    }
}
