package io.muster.node.link;

import io.muster.codecs.EventBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node that has no room for events receives them later, and its own commands continue. */
class BusyNodeTest
{
    private static final int USERS = 200;

    private final MasterModel master = new MasterModel(RecordingNode.NODE_ID);
    private final RecordingNode node = new RecordingNode();
    private final LinkCounters counters = new LinkCounters(new Counters());
    private final LinkProtocol link = new LinkProtocol(
        RecordingNode.settings("link.window", "16k"),
        RecordingNode.registration("localhost:1"), node, counters, 1);
    private final ExpandableArrayBuffer events = new ExpandableArrayBuffer();
    private long nowNs;

    @Test
    void shouldPostponeEventsButRemoveAppliedCommands()
    {
        run();
        node.hasRoom = false;
        LongStream.rangeClosed(1, USERS).forEach((userId) -> link.send(node.command(), 0, node.encode(userId)));
        run();
        assertEquals(USERS, master.applied.size());
        assertEquals(0, counters.windowBytes.get());
        assertEquals(List.of(), node.usersLeft);
        assertTrue(counters.batchesPostponed.get() > 0);

        node.hasRoom = true;
        run();
        assertEquals(LinkProtocolTest.repliesTo(USERS), node.usersLeft);
    }

    /** A node sends nothing else before it is registered, so its lease would end. */
    @Test
    void shouldRepeatTheRegistrationWhenItsConfirmationIsLost()
    {
        link.poll(nowNs, new DirectIngress());
        final long batches = master.batches;
        final EventBatchEncoder later = new EventBatchEncoder()
            .wrapAndApplyHeader(events, 0, new MessageHeaderEncoder())
            .incarnation(link.incarnation())
            .firstEventSeq(2)
            .appliedCommandSeq(1)
            .position(64)
            .nodeId(RecordingNode.NODE_ID);
        later.eventsCount(0);
        link.onEventBatch(nowNs, events, 0, MessageHeaderEncoder.ENCODED_LENGTH + later.encodedLength());
        nowNs += TimeUnit.SECONDS.toNanos(1);
        link.poll(nowNs, new DirectIngress());
        assertEquals(1, counters.batchesAfterGap.get());
        assertEquals(batches + 1, master.batches);
    }

    /** Runs several cycles of node and master. */
    private void run()
    {
        for (int i = 0; i < 8; i++)
        {
            link.poll(nowNs, new DirectIngress());
            master.sendEvents(events, (buffer, length) -> link.onEventBatch(nowNs, buffer, 0, length));
            nowNs += TimeUnit.MICROSECONDS.toNanos(100);
        }
    }

    /** A connection that loses nothing. */
    private final class DirectIngress implements Ingress
    {
        @Override
        public int messageBytesMax()
        {
            return 1_344;
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int offset, final int length)
        {
            master.onBatch(buffer, offset);
            return true;
        }
    }
}
