package io.muster.codecs.datagram;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.StateEncoder;
import io.muster.codecs.datagram.DatagramPath.Verdict;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DatagramPathTest
{
    private static final int TICK_MS = 50;

    private final TestLink link = new TestLink(1);

    @Test
    void shouldNeedOneDatagramForEachTickAndNoConnection()
    {
        play(10);
        final long datagrams = link.node.datagrams;
        final long written = link.node.written;

        play(100);

        assertEquals(List.of(100L, 0L), List.of(link.node.datagrams - datagrams, link.node.written - written));
    }

    @Test
    void shouldRepairALossByACopyAlsoBehindOtherMessages()
    {
        link.loss = 0.05;
        for (int i = 0; i < 200; i++)
        {
            link.node.other();
            play(10);
        }

        final List<Long> sorted = link.player.latenciesMs.stream().sorted().toList();
        assertEquals(30 + 8, sorted.get(sorted.size() * 99 / 100));
        assertEquals(0.05, link.node.path.loss(), 0.08);
        assertComplete(link);
    }

    @Test
    void shouldGoOnOverTheConnectionWhileDatagramsAreBlocked()
    {
        play(20);
        link.isBlocked = true;
        play(200);
        assertFalse(link.node.path.isUp() || link.player.path.isUp());
        link.isBlocked = false;
        play(120);

        assertTrue(link.node.path.isUp() && link.player.path.isUp());
        assertTrue(Collections.max(link.player.latenciesMs) < 450);
        assertComplete(link);
    }

    @Test
    void shouldRepeatOnlyTheNewestState()
    {
        link.run(200);
        final long before = link.node.datagramBytes;
        for (int i = 0; i < 100; i++)
        {
            link.node.state(1, 900);
            link.run(TICK_MS);
        }

        assertEquals(100 * 1_000, link.node.datagramBytes - before, 3_000);
        assertComplete(link);
    }

    @Test
    void shouldLeaveACongestedLinkToTheConnection()
    {
        link.loss = 0.5;
        play(200);
        final long before = link.node.datagramBytes;
        final long written = link.node.written;

        play(1_000);

        assertTrue(link.node.datagramBytes - before < 1_000 * 200 / 2 && link.node.written - written > 800);
        assertComplete(link);
    }

    @Test
    void shouldLeaveALinkWhoseQueueTheRepetitionsFill()
    {
        link.bytesPerMs = 14;
        play(100);
        link.bytesPerMs = 5;
        play(30);
        link.bytesPerMs = 14;
        play(40);
        link.player.latenciesMs.clear();

        play(1_200);

        final long slow = link.player.latenciesMs.stream().filter((ms) -> ms > 100).count();
        assertTrue(slow < 120, slow + " outputs were slow");
        link.bytesPerMs = 0;
        play(2_000);
        assertTrue(link.node.path.isUp());
        assertComplete(link);
    }

    @Test
    void shouldNoticeThatOnlyTheConnectionIsDead()
    {
        play(20);
        link.isBlocked = true;
        play(20);
        link.isBlocked = false;
        play(100);
        assertFalse(link.player.path.isConnectionDead());

        link.isConnectionDead = true;
        link.isBlocked = true;
        play(10);
        link.isBlocked = false;
        play(30);

        assertTrue(link.player.path.isConnectionDead());
    }

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 91, 110, 116 })
    void shouldDeliverEachMessageOnceAndInOrderOnAnyNetwork(final long seed)
    {
        final TestLink any = new TestLink(seed);
        final Random random = any.random;
        for (int step = 0; step < 5_000; step++)
        {
            if (step % 100 == 0)
            {
                any.loss = random.nextDouble() * random.nextDouble() / 2;
                any.duplication = random.nextDouble() / 4;
                any.jitterMs = random.nextInt(100);
                any.isBlocked = random.nextInt(8) == 0;
            }
            final TestLink.End end = random.nextBoolean() ? any.node : any.player;
            final int bytes = random.nextInt(random.nextInt(50) == 0 ? 2_000 : 300);
            switch (random.nextInt(20) / 9)
            {
                case 0 -> end.output(bytes);
                case 1 -> end.state(random.nextInt(3), bytes);
                default -> end.other();
            }
            any.run(random.nextInt(40));
        }

        assertComplete(any);
        assertTrue(any.node.written < 2 * any.node.sent, "datagrams have carried nothing");
    }

    @Test
    void shouldSurviveAnyBody()
    {
        final Random random = new Random(1);
        final Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
        final Loopback end = new Loopback();
        for (int i = 0; i < 100_000; i++)
        {
            final byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 40 : 1_200)];
            for (int changes = bytes.length == 0 ? 0 : random.nextInt(6); changes > 0; changes--)
            {
                bytes[random.nextInt(Math.min(bytes.length, 24))] = (byte)random.nextInt(256);
            }
            end.path = i % 100 == 0 ? new DatagramPath(end, end.body, 0) : end.path;
            end.path.onNumbering(random.nextInt(100) == 0 ? random.nextLong() : 1, 0);
            verdicts.add(end.path.onDatagram(new UnsafeBuffer(bytes), 0, bytes.length, i * 1_000_000L));
            end.path.poll(i * 1_000_000L);
        }

        assertEquals(EnumSet.allOf(Verdict.class), verdicts);
    }

    @Test
    void shouldAllocateNothing()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final UnsafeBuffer state = new UnsafeBuffer(new byte[256]);
        final StateEncoder encoder = new StateEncoder().wrapAndApplyHeader(state, 0, new MessageHeaderEncoder());
        final Loopback end = new Loopback();
        end.path = new DatagramPath(end, end.body, 0);
        end.path.onNumbering(1, 0);
        long leastBytes = Long.MAX_VALUE;
        for (int round = 0, tick = 1; round < 5; round++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (; tick % 1_000 != 0; tick++)
            {
                end.path.poll(tick * 50_000_000L);
                end.path.onDatagram(end.datagram, UdpEnvelope.BODY_OFFSET, end.bodyBytes, tick * 50_000_000L);
                encoder.stateSeq(tick);
                end.path.send(state, 0, state.capacity(), tick * 50_000_000L);
            }
            tick++;
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertEquals(0, leastBytes);
        assertTrue(end.messages > 4_900, "only " + end.messages + " messages came in datagrams");
    }

    private void play(final int ticks)
    {
        for (int i = 0; i < ticks; i++)
        {
            link.node.output(200);
            link.player.output(20);
            link.run(TICK_MS);
        }
    }

    private static void assertComplete(final TestLink link)
    {
        link.run(2_000);
        assertEquals(LongStream.rangeClosed(1, link.node.sent).boxed().toList(), link.player.received);
        assertEquals(LongStream.rangeClosed(1, link.player.sent).boxed().toList(), link.node.received);
        assertEquals(List.of(link.node.sentStates, link.player.sentStates),
            List.of(link.player.states, link.node.states));
    }

    /** Seals and opens each datagram, so that a path can be its own peer. */
    private static final class Loopback implements PathEnd
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]);
        final UnsafeBuffer datagram = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
        final UdpEnvelope envelope = new UdpEnvelope(new byte[UdpEnvelope.SECRET_BYTES]);
        DatagramPath path;
        int bodyBytes;
        int messages;

        @Override
        public void write(final DirectBuffer buffer, final int offset, final int length)
        {
            path.onRead(0);
        }

        @Override
        public void writeNumbering(final long next, final int lastPacket)
        {
        }

        @Override
        public void transmit(final DirectBuffer sent, final int length)
        {
            bodyBytes = envelope.open(
                UdpEnvelope.FROM_PLAYER, datagram, envelope.seal(UdpEnvelope.FROM_PLAYER, sent, length, 0, datagram));
        }

        @Override
        public boolean receive(final DirectBuffer buffer, final int offset, final int length)
        {
            messages++;
            return true;
        }
    }
}
