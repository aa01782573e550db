package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.node.capture.Capture;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import io.muster.session.frame.FrameCapture;
import io.muster.session.frame.RefusalCounters;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.limit.LimitSettings;
import io.muster.session.ring.InboundRing;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players that do not read their messages: they use a limited amount of memory, and only they are disconnected. */
class SlowReaderTest
{
    private static final int SLOW_PLAYERS = 12;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int ACKS = 200;

    private final byte[] checkIn = PlayerFrameEncoder.checkIn(1);
    private final Counters counters = new Counters();
    private final GatewayCounters gatewayCounters = new GatewayCounters(counters);
    /** Writes as with TLS, since an embedded channel has only its pipeline. */
    private final ConnectionWriter writer = new ConnectionWriter(() -> 0, 1, true, gatewayCounters,
        new RefusalPublisher(new RefusalCounters(counters)), new InboundRing(1 << 16));

    @Test
    void shouldWriteInTurnsAndJoinTheMessagesOfAConnectionThatWaits()
    {
        final int count = ConnectionWriter.WRITES_MAX + 1;
        final ConnectionTable table = tableOf(2 * count);
        final List<Connection> all = Stream.generate(
            () -> table.add(new EmbeddedChannel(), InetAddress.getLoopbackAddress(), Framing.TCP))
            .limit(count).toList();

        for (int pass = 0; pass < 2; pass++)
        {
            all.forEach((it) -> writer.send(it, new UnsafeBuffer(checkIn), 0, checkIn.length));
            assertFalse(writer.flush());
        }

        final ByteBuf sent = (ByteBuf)((EmbeddedChannel)all.get(count - 1).channel).outboundMessages().peek();
        assertEquals(2 * (Framing.SOFH_LENGTH + checkIn.length), sent.readableBytes());
        assertTrue(writer.flush());
        all.forEach((it) -> ((EmbeddedChannel)it.channel).releaseOutbound());
    }

    /** Each refusal is short, so that its buffer is much larger than its data unless refusals share a buffer. */
    @Test
    void shouldLimitTheMemoryOfRepliesThatNobodyReads()
    {
        final SessionFixture fixture = new SessionFixture(
            "session.bufferMax", "1m", "session.playRate", "100000", "session.frameRate", "100000",
            "session.byteRate", "256m", "session.linger", "100ms", "session.heartbeat", "60s");
        final List<RawPlayer> slow = new ArrayList<>();
        try
        {
            final RawPlayer reader = fixture.loggedIn(1);
            for (int i = 0; i < SLOW_PLAYERS; i++)
            {
                slow.add(new RawPlayer(fixture.gateway.tcpPort(), 4_096));
                fixture.logIn(slow.get(i), 500 + i);
            }
            final long activeBytes = activeBytes();
            final ByteBuffer acks = acksOfAForeignInstance();
            final long[] maxBytes = new long[1];
            fixture.await(() ->
            {
                slow.forEach((player) -> player.trySend(acks.rewind()));
                maxBytes[0] = Math.max(maxBytes[0], activeBytes() - activeBytes);
                return fixture.gateway.refusals().total(RefusalCode.CONSUMER_TOO_SLOW) == SLOW_PLAYERS;
            });
            assertTrue(maxBytes[0] < 2 * BUFFER_BYTES, () -> maxBytes[0] + " bytes");

            // The agent has read what the slow players sent, so its ring has space for the reader.
            fixture.awaitInTime(() -> fixture.count("connections") == 1 && fixture.count("users") == 1);
            assertEquals(0, fixture.count("buffered_bytes"));
            reader.sendMessage(checkIn);
            fixture.expectMessage(reader, SessionNodesDecoder.TEMPLATE_ID);
        }
        finally
        {
            slow.forEach(RawPlayer::close);
            fixture.close();
        }
    }

    @Test
    void shouldCloseOnlyTheConnectionWhoseAllocationFails()
    {
        final ConnectionTable connections = tableOf(2);
        final EmbeddedChannel failing = new EmbeddedChannel();
        failing.config().setAllocator(new FailingAllocator());
        final EmbeddedChannel other = new EmbeddedChannel();

        for (final EmbeddedChannel channel : List.of(failing, other))
        {
            writer.send(connections.add(channel, InetAddress.getLoopbackAddress(), Framing.TCP),
                new UnsafeBuffer(checkIn), 0, checkIn.length);
        }
        writer.flush();

        assertFalse(failing.isOpen());
        assertEquals(1, counters.value("allocations_failed_total"));
        final ByteBuf sent = other.readOutbound();
        assertEquals(Framing.SOFH_LENGTH + checkIn.length, sent.readableBytes());
        sent.release();
    }

    @Test
    void shouldNotTakeItsOwnDelayForTheSilenceOfAPlayer()
    {
        final CachedNanoClock clock = new CachedNanoClock();
        final GatewaySettings settings = new GatewaySettings(Settings.of(null, Map.of()));
        final FrameFilter filter = new FrameFilter(clock, settings, null, gatewayCounters, writer, null);
        final EmbeddedChannel channel = new EmbeddedChannel();
        final Connection connection = tableOf(2).add(channel, InetAddress.getLoopbackAddress(), Framing.WEB_SOCKET);
        connection.open(0);

        for (int pass = 0; pass < 2; pass++)
        {
            filter.onRead(connection, 1);
            clock.advance(2 * settings.silenceMaxNs);
            filter.sweep(connection);
            assertFalse(connection.isClosing);
        }
        filter.sweep(connection);

        assertTrue(connection.isClosing);
        channel.releaseOutbound();
    }

    private ConnectionTable tableOf(final int slots)
    {
        final ConnectionLimits limits = new ConnectionLimits(
            new LimitSettings(Settings.of(null, Map.of()), slots), gatewayCounters.bufferedBytes);
        return new ConnectionTable(0, slots, limits, new IdleConnections(limits),
            gatewayCounters, new FrameCapture(Capture.DISABLED.createRing()), writer);
    }

    private static ByteBuffer acksOfAForeignInstance()
    {
        final byte[] ack = PlayerFrameEncoder.framed(PlayerFrameEncoder.outputAck(99, 1));
        final ByteBuffer acks = ByteBuffer.allocate(ACKS * ack.length);
        for (int i = 0; i < ACKS; i++)
        {
            acks.put(ack);
        }
        return acks;
    }

    private static long activeBytes()
    {
        return PooledByteBufAllocator.DEFAULT.metric().directArenas().stream()
            .mapToLong(PoolArenaMetric::numActiveBytes).sum();
    }

    /** An allocator whose memory is used up. */
    private static final class FailingAllocator extends AbstractByteBufAllocator
    {
        @Override
        public boolean isDirectBufferPooled()
        {
            return false;
        }

        @Override
        protected ByteBuf newHeapBuffer(final int initialCapacity, final int maxCapacity)
        {
            throw new OutOfMemoryError("no heap memory is left");
        }

        @Override
        protected ByteBuf newDirectBuffer(final int initialCapacity, final int maxCapacity)
        {
            throw new OutOfMemoryError("no direct memory is left");
        }
    }
}
