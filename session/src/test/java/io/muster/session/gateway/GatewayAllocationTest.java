package io.muster.session.gateway;

import com.sun.management.ThreadMXBean;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.ReceivedMessage;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Measures the allocation of an event loop per input and output, including Netty and the JVM. Our own code allocates
 * nothing; the rest is printed and has a limit. Packets are sent one by one, which is the most expensive case.
 */
class GatewayAllocationTest
{
    private static final int WARM_UP = 2_000;
    private static final int PACKETS = 2_000;
    private static final int TCP_BYTES_MAX = 64;
    private static final int WEB_SOCKET_BYTES_MAX = 64;
    private static final String[] NO_LIMITS = {
        "session.playRate", "100000", "session.heartbeatRate", "100000", "session.frameRate", "100000",
        "session.byteRate", "256m", "session.loginMax", "600s" };

    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    @Test
    void shouldAllocateLittlePerPacketOverTcp()
    {
        final SessionFixture fixture = new SessionFixture(NO_LIMITS);
        try
        {
            final RawPlayer player = fixture.seated(500, 70);
            final byte[] input = PlayerFrameEncoder.framed(PlayerFrameEncoder.input(70, 1, 0, 40));
            expectAtMost(TCP_BYTES_MAX, "TCP", (ignored) ->
            {
                player.send(input);
                fixture.packet();
                fixture.master.seatOutput(70, 500, 1, "a board");
                fixture.await(player::receive);
            });
        }
        finally
        {
            fixture.close();
        }
    }

    @Test
    void shouldAllocateLittlePerPacketOverWebSocket()
    {
        final SessionFixture fixture = new SessionFixture(NO_LIMITS);
        try
        {
            final AtomicLong received = new AtomicLong();
            final WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(
                URI.create("ws://127.0.0.1:" + fixture.gateway.webSocketPort() + "/"), listener(received)).join();
            final byte[] heartbeat = PlayerFrameEncoder.heartbeat(1);
            expectAtMost(WEB_SOCKET_BYTES_MAX, "WebSocket", (count) ->
            {
                socket.sendBinary(ByteBuffer.wrap(heartbeat), true).join();
                fixture.await(() -> received.get() > count);
            });
            socket.abort();
        }
        finally
        {
            fixture.close();
        }
    }

    private void expectAtMost(final int bytesMax, final String transport, final LongConsumer packet)
    {
        for (long i = 0; i < WARM_UP; i++)
        {
            packet.accept(i);
        }
        final long before = allocatedByEventLoops();
        for (long i = WARM_UP; i < WARM_UP + PACKETS; i++)
        {
            packet.accept(i);
        }
        final double bytes = (double)(allocatedByEventLoops() - before) / PACKETS;
        System.out.printf(Locale.ROOT, "%s: %.1f bytes on the event loop per packet in and out%n", transport, bytes);
        assertTrue(bytes <= bytesMax, () -> transport + ": " + bytes + " bytes a packet");
    }

    private long allocatedByEventLoops()
    {
        long bytes = 0;
        for (final Thread thread : Thread.getAllStackTraces().keySet())
        {
            if (thread.getName().startsWith("gateway"))
            {
                bytes += threads.getThreadAllocatedBytes(thread.threadId());
            }
        }
        return bytes;
    }

    private static WebSocket.Listener listener(final AtomicLong received)
    {
        return new WebSocket.Listener()
        {
            private final ByteBuffer partial = ByteBuffer.allocate(1_024);

            @Override
            public CompletionStage<?> onBinary(final WebSocket socket, final ByteBuffer data, final boolean last)
            {
                partial.put(data);
                if (last)
                {
                    final ReceivedMessage message = new ReceivedMessage(Arrays.copyOf(partial.array(),
                        partial.position()));
                    partial.clear();
                    received.addAndGet(message.heartbeat().clientNs()); // 0 if it is not a reply.
                }
                socket.request(1);
                return null;
            }
        };
    }
}
