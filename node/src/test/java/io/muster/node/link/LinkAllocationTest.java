package io.muster.node.link;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.EventBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeRegisteredEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserLeftEncoder;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LinkAllocationTest
{
    private static final long INCARNATION = 1;
    private static final int ROUNDS = 50_000;

    private final CountingListener node = new CountingListener();
    private final RecordingNode commands = new RecordingNode();
    private final LinkCounters counters = new LinkCounters(new Counters());
    private final LinkProtocol link = new LinkProtocol(
        RecordingNode.settings(), RecordingNode.registration("localhost:1"), node, counters, INCARNATION);
    private final Ingress ingress = new UnlimitedIngress();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EventBatchEncoder eventBatch = new EventBatchEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
    private final NodeRegisteredEncoder nodeRegistered = new NodeRegisteredEncoder();
    private final UserLeftEncoder userLeft = new UserLeftEncoder();
    private long nowNs;
    private long seq = 1;

    @Test
    void shouldNotAllocatePerCommandOrEvent()
    {
        link.poll(nowNs, ingress);
        receive(nodeRegistered.wrapAndApplyHeader(event, 0, header).leaseMs(1)
            .featureLevel(ClusterRules.LEVEL_MIN).encodedLength());
        assertTrue(link.isRegistered());

        sendAndReceive();
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        sendAndReceive();
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(2 * ROUNDS, node.events);
        assertTrue(allocated < ROUNDS, allocated + " bytes allocated in " + ROUNDS + " rounds");
    }

    private void sendAndReceive()
    {
        for (int i = 0; i < ROUNDS; i++)
        {
            nowNs += 200_000;
            assertTrue(link.send(commands.command(), 0, commands.encode(i)));
            link.poll(nowNs, ingress);
            seq++;
            receive(userLeft.wrapAndApplyHeader(event, 0, header).connectionId(1).userId(i).text("").encodedLength());
        }
    }

    /** Receives a batch with one event, which also reports one more applied command. */
    private void receive(final int encodedLength)
    {
        eventBatch.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(INCARNATION)
            .firstEventSeq(seq)
            .appliedCommandSeq(seq)
            .position(seq)
            .nodeId(RecordingNode.NODE_ID)
            .eventsCount(1).next().putMessage(event, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        link.onEventBatch(nowNs, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + eventBatch.encodedLength());
    }

    private static final class UnlimitedIngress implements Ingress
    {
        @Override
        public int messageBytesMax()
        {
            return 1344;
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int offset, final int length)
        {
            return true;
        }
    }

    private static final class CountingListener implements LinkListener
    {
        long events;

        @Override
        public void onRegistered(final long leaseMs)
        {
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
            events++;
        }

        @Override
        public void onDown(final RefusalCode code)
        {
        }
    }
}
