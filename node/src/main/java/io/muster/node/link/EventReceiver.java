package io.muster.node.link;

import io.muster.codecs.EventBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Receives the events of one incarnation. Accepts each event once and in order, even if leaders change or repeat them.
 */
final class EventReceiver
{
    /** The result of receiving a batch. */
    enum BatchResult
    {
        /** At least one event was new. */
        ACCEPTED,
        /** All events are duplicates: the master has not received our acknowledgement. */
        DUPLICATE,
        /** The node cannot process events now; the master will send them again. */
        POSTPONED,
        /** The batch begins after a gap; the master will send the missing events again. */
        GAP,
        /** The batch is for another node or another incarnation. */
        OTHER_INCARNATION,
        /** The bytes are not a valid event batch. */
        MALFORMED
    }

    /** Receives the new events of a batch. {@code onApplied} is called first, once for each batch. */
    interface EventConsumer
    {
        void onApplied(long appliedCommandSeq);

        /** True if the node can process the next event now. */
        boolean hasRoom();

        void onEvent(int templateId, DirectBuffer buffer, int offset, int length);
    }

    private static final Flow RECEIVED = Flow.of("master>node");

    private final int nodeId;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventBatchDecoder batch = new EventBatchDecoder();
    private long incarnation;
    private long receivedSeq;
    private long position;

    EventReceiver(final int nodeId)
    {
        this.nodeId = nodeId;
    }

    /** Starts again at event number 1. The position stays, since it belongs to the log. */
    void reset(final long newIncarnation)
    {
        incarnation = newIncarnation;
        receivedSeq = 0;
    }

    /**
     * Passes the new events of a batch to the consumer. If it starts another incarnation or has no more room, the rest
     * is dropped.
     *
     * @param appliedMax the last command of this incarnation; the master cannot have applied more.
     */
    BatchResult onBatch(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long appliedMax,
        final EventConsumer consumer)
    {
        if (!isWhole(buffer, offset, length))
        {
            return BatchResult.MALFORMED;
        }
        if (batch.nodeId() != nodeId || batch.incarnation() != incarnation)
        {
            return BatchResult.OTHER_INCARNATION;
        }
        if (batch.appliedCommandSeq() > appliedMax)
        {
            return BatchResult.MALFORMED;
        }
        final boolean isAfterGap = batch.firstEventSeq() > receivedSeq + 1;
        // A busy node misses events, and needs the room of its applied commands to continue. But it repeats its
        // registration until the first event confirms it, since it sends nothing else before that.
        if (!isAfterGap || receivedSeq > 0)
        {
            consumer.onApplied(batch.appliedCommandSeq());
        }
        if (isAfterGap)
        {
            return BatchResult.GAP;
        }

        position = Math.max(position, batch.position());
        return takeNew(buffer, consumer);
    }

    /** Returns the last event received, which the next batch of commands acknowledges. */
    long receivedSeq()
    {
        return receivedSeq;
    }

    /** Returns the highest log position seen. */
    long position()
    {
        return position;
    }

    /** Checks all events before the first one is processed, so that a batch is accepted completely or not at all. */
    private boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE ||
            FrameSchema.templateId(buffer, offset) != EventBatchDecoder.TEMPLATE_ID)
        {
            return false;
        }
        batch.wrapAndApplyHeader(buffer, offset, header);
        final EventBatchDecoder.EventsDecoder events = batch.events();
        while (events.hasNext())
        {
            events.next();
            final int at = batch.limit() + EventBatchDecoder.EventsDecoder.messageHeaderLength();
            if (!isEvent(buffer, at, events.skipMessage()))
            {
                return false;
            }
        }
        return true;
    }

    /** True for known events, and for those of a later schema version, which no decoder reads. */
    private static boolean isEvent(final DirectBuffer buffer, final int at, final int length)
    {
        final RefusalCode code = FRAMES.check(RECEIVED, buffer, at, length);
        return code == RefusalCode.NONE || code == RefusalCode.TEMPLATE_UNKNOWN;
    }

    private BatchResult takeNew(final DirectBuffer buffer, final EventConsumer consumer)
    {
        final long ofIncarnation = incarnation;
        final long firstEventSeq = batch.firstEventSeq();
        final EventBatchDecoder.EventsDecoder events = batch.sbeRewind().events();
        BatchResult outcome = BatchResult.DUPLICATE;
        for (long seq = firstEventSeq; events.hasNext() && incarnation == ofIncarnation; seq++)
        {
            events.next();
            final int at = batch.limit() + EventBatchDecoder.EventsDecoder.messageHeaderLength();
            final int messageLength = events.skipMessage();
            if (seq > receivedSeq)
            {
                if (!consumer.hasRoom())
                {
                    return outcome == BatchResult.ACCEPTED ? outcome : BatchResult.POSTPONED;
                }
                receivedSeq = seq;
                outcome = BatchResult.ACCEPTED;
                header.wrap(buffer, at);
                consumer.onEvent(header.templateId(), buffer, at, messageLength);
            }
        }
        return outcome;
    }
}
