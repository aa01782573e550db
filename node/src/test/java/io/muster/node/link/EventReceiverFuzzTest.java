package io.muster.node.link;

import io.muster.codecs.EventBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.fuzz.FrameMutator;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A mutated batch never throws, and its consumer gets only complete events, each once and in order. */
class EventReceiverFuzzTest implements EventReceiver.EventConsumer
{
    private static final int BATCHES = 300_000;
    private static final int NODE_ID = 3;
    private static final long INCARNATION = 7;
    private static final long APPLIED_MAX = 20;

    private final FrameMutator mutator = new FrameMutator();
    private final EventReceiver receiver = new EventReceiver(NODE_ID);
    private final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long events;
    private int malformed;

    @Test
    void shouldSurviveAnyBatch()
    {
        receiver.reset(INCARNATION);
        for (int i = 0; i < BATCHES; i++)
        {
            assertDoesNotThrow(this::receiveBatch, mutator::toString);
        }

        assertTrue(events > BATCHES / 10, events + " events, " + mutator);
        assertTrue(malformed > BATCHES / 10, malformed + " malformed batches, " + mutator);
    }

    @Override
    public void onApplied(final long appliedCommandSeq)
    {
        assertTrue(appliedCommandSeq <= APPLIED_MAX);
    }

    @Override
    public boolean hasRoom()
    {
        return mutator.random().nextInt(10) != 0;
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        buffer.boundsCheck(offset, length);
        final Flow flow = FRAMES.flowOf(templateId);
        final boolean isKnown = flow != null && Flow.of("master>node").admits(flow);
        assertTrue(!isKnown || FRAMES.isWhole(buffer, offset, length));
        assertEquals(++events, receiver.receivedSeq());
    }

    private void receiveBatch()
    {
        final long eventsBefore = events;
        final DirectBuffer frame = mutator.mutate(batch, encodeBatch());
        if (receiver.onBatch(frame, 0, frame.capacity(), APPLIED_MAX, this) == EventReceiver.BatchResult.MALFORMED)
        {
            malformed++;
            assertEquals(eventsBefore, events, "a batch is accepted completely or not at all");
        }
    }

    /** Encodes two events, which may be duplicates, the next ones, or after a gap. */
    private int encodeBatch()
    {
        final EventBatchEncoder message = new EventBatchEncoder().wrapAndApplyHeader(batch, 0, header)
            .incarnation(INCARNATION).firstEventSeq(events + mutator.random().nextInt(-1, 3))
            .appliedCommandSeq(APPLIED_MAX).position(events).nodeId(NODE_ID);
        final EventBatchEncoder.EventsEncoder group = message.eventsCount(2);
        group.next().putMessage(event, 0, new NodeUpEncoder().wrapAndApplyHeader(event, 0, header)
            .nodeId(5).kind(NodeKind.GAME).playEndpoint("host:1").playerHost("").webSocketUrl("").limit());
        group.next().putMessage(event, 0, new NodeGoneEncoder().wrapAndApplyHeader(event, 0, header).nodeId(5).limit());
        return message.limit();
    }
}
