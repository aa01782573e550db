package io.muster.node.link;

import io.muster.codecs.RefusalCode;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A link over a network that loses, duplicates and reorders messages. Once the network recovers, all must arrive. */
class LinkSimulationTest
{
    private static final long COMMANDS = 2_000;
    private static final long STEP_NS = TimeUnit.MICROSECONDS.toNanos(500);

    static LongStream seeds()
    {
        final long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + 40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldApplyEachCommandAndDeliverEachEventOnce(final long seed)
    {
        final LossyNetwork network = new LossyNetwork(seed);
        long sent = 0;
        for (int step = 0; step < 20_000 && sent < COMMANDS; step++)
        {
            while (sent < COMMANDS && network.random.nextInt(3) > 0 && network.send(sent + 1))
            {
                sent++;
            }
            network.step();
        }
        network.heal();
        for (int step = 0; step < 50_000 && (sent < COMMANDS || network.master.applied.size() < COMMANDS); step++)
        {
            while (sent < COMMANDS && network.send(sent + 1))
            {
                sent++;
            }
            network.step();
        }
        for (int step = 0; step < 5_000; step++)
        {
            network.step();
        }

        assertEquals(LongStream.rangeClosed(1, COMMANDS).boxed().toList(), network.master.applied);
        assertEquals(LinkProtocolTest.repliesTo(COMMANDS), network.node.usersLeft);
        assertEquals(List.of(), network.node.downs);
        assertEquals(0, network.master.outboxSize(), "every event is acknowledged");
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldRegisterAgainWheneverItIsDeclaredDown(final long seed)
    {
        final LossyNetwork network = new LossyNetwork(seed);
        for (int step = 0; step < 20_000; step++)
        {
            if (network.random.nextInt(500) == 0)
            {
                network.master.declareDown(RefusalCode.LEASE_EXPIRED);
            }
            else if (network.random.nextInt(2_000) == 0)
            {
                network.master.forget();
            }
            network.send(step);
            network.step();
        }
        network.heal();
        for (int step = 0; step < 20_000; step++)
        {
            network.step();
        }

        assertTrue(network.link.isRegistered());
        assertEquals(network.link.incarnation(), network.master.incarnation());
        assertEquals(network.node.registered - 1, network.node.downs.size());
        assertInOrder(network.master.applied);
        assertInOrder(network.node.usersLeft);
    }

    private static void assertInOrder(final List<Long> users)
    {
        for (int i = 1; i < users.size(); i++)
        {
            assertTrue(users.get(i - 1) < users.get(i), "duplicate or out of order: " + users.get(i));
        }
    }

    /** The link, the master, and the messages in flight between them. */
    private static final class LossyNetwork implements Ingress
    {
        final Random random;
        final MasterModel master = new MasterModel(RecordingNode.NODE_ID);
        final RecordingNode node = new RecordingNode();
        final LinkProtocol link = new LinkProtocol(
            RecordingNode.settings("link.window", "16k", "link.resend", "50ms"),
            RecordingNode.registration("localhost:1"), node, new LinkCounters(new Counters()), 1);

        private final List<byte[]> batches = new ArrayList<>();
        private final List<byte[]> events = new ArrayList<>();
        private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        private int lossPercent;
        private int chaosPercent;
        private long nowNs;

        LossyNetwork(final long seed)
        {
            random = new Random(seed);
            lossPercent = random.nextInt(40);
            chaosPercent = random.nextInt(30);
        }

        boolean send(final long userId)
        {
            return link.send(node.command(), 0, node.encode(userId));
        }

        void heal()
        {
            lossPercent = 0;
            chaosPercent = 0;
        }

        void step()
        {
            nowNs += STEP_NS;
            link.poll(nowNs, this);
            carry(batches, (bytes) -> master.onBatch(new UnsafeBuffer(bytes), 0));
            master.sendEvents(buffer, (from, length) -> put(events, from, 0, length));
            carry(events, (bytes) -> link.onEventBatch(nowNs, new UnsafeBuffer(bytes), 0, bytes.length));
            for (final byte[] refusal : master.refusals)
            {
                link.onEgress(nowNs, new UnsafeBuffer(refusal), 0, refusal.length);
            }
            master.refusals.clear();
            if (happens(chaosPercent) && happens(2))
            {
                batches.clear();
                link.onNewLeader(nowNs);
            }
        }

        @Override
        public int messageBytesMax()
        {
            return 1344;
        }

        @Override
        public boolean offer(final DirectBuffer from, final int offset, final int length)
        {
            if (happens(chaosPercent))
            {
                return false;
            }
            put(batches, from, offset, length);
            return true;
        }

        private void put(final List<byte[]> ingress, final DirectBuffer from, final int offset, final int length)
        {
            final byte[] bytes = new byte[length];
            from.getBytes(offset, bytes);
            ingress.add(bytes);
        }

        /** Loses or delivers each message. A delivered one may stay in flight and arrive again later. */
        private void carry(final List<byte[]> ingress, final Consumer<byte[]> to)
        {
            final List<byte[]> carried = List.copyOf(ingress);
            ingress.clear();
            for (final byte[] bytes : carried)
            {
                if (!happens(lossPercent))
                {
                    to.accept(bytes);
                    if (happens(chaosPercent))
                    {
                        ingress.add(bytes);
                    }
                }
            }
        }

        private boolean happens(final int percent)
        {
            return random.nextInt(100) < percent;
        }
    }
}
