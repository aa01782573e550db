package io.muster.failover.fault.hostile;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import org.agrona.CloseHelper;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Connections without a login send as many frames as the session nodes accept: WebSocket pings and pongs, empty
 * fragments, fragments of one byte, and logins of 16 KiB that are refused.
 */
public final class FrameFloods implements Fault
{
    /** Bytes that begin a connection, and those that follow again and again. */
    private record Flood(boolean isWebSocket, byte[] first, byte[] next)
    {
    }

    private static final int CONNECTIONS_EACH = 8;
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long INTERVAL_MS = 50;
    private static final int FRAMES = 1_000;
    private static final int LOGIN_NAME_BYTES = 16_000;
    private static final String PAUSES = "connection_pauses_total";
    private static final byte[] HANDSHAKE = ("GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n" +
        "Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n")
        .getBytes(StandardCharsets.US_ASCII);

    private final List<Flood> floods = List.of(
        webSocket(0x89, 0x89, 0),
        webSocket(0x8A, 0x8A, 0),
        webSocket(0x02, 0x00, 0),
        webSocket(0x02, 0x00, 1),
        new Flood(false, new byte[0], new HostileFrames().login(1, new byte[LOGIN_NAME_BYTES])));
    private final ByteBuffer ignored = ByteBuffer.allocate(1 << 16);

    /** @param first and next are the first bytes of the first frame and of all others. */
    private static Flood webSocket(final int first, final int next, final int payloadBytes)
    {
        final byte[] begin = ByteBuffer.allocate(HANDSHAKE.length + 6 + payloadBytes)
            .put(HANDSHAKE).put((byte)first).put((byte)(0x80 | payloadBytes)).array();
        final byte[] frame = ByteBuffer.allocate(6 + payloadBytes)
            .put((byte)next).put((byte)(0x80 | payloadBytes)).array();
        return new Flood(true, begin, HostileFrames.repeat(frame, FRAMES));
    }

    @Override
    public String name()
    {
        return "hostile-frames";
    }

    @Override
    public String description()
    {
        return "floods of pings, pongs, empty and tiny fragments, and refused logins of 16 KiB";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long pausesBefore = pauses(cluster);
        final int count = CONNECTIONS_EACH * floods.size();
        final List<HostileSocket> sockets = new ArrayList<>();
        try
        {
            for (int i = 0; i < count; i++)
            {
                sockets.add(open(cluster, i));
            }
            for (final long endNs = System.nanoTime() + ATTACK_NS; System.nanoTime() - endNs < 0;)
            {
                for (int i = 0; i < count; i++)
                {
                    continueFlood(cluster, sockets, i);
                }
                Await.delay(INTERVAL_MS);
            }
        }
        finally
        {
            CloseHelper.closeAll(sockets);
        }
        final long pauses = pauses(cluster) - pausesBefore;
        IneffectiveFaultException.unless(pauses > 0, "no connection was read more slowly");
        return count + " connections flooded the session nodes, which paused them " + pauses + " times";
    }

    private HostileSocket open(final FaultyCluster cluster, final int index)
    {
        final Flood flood = floods.get(index % floods.size());
        final LocalNode node = cluster.sessions().get(index / floods.size() % cluster.sessions().size());
        final HostileSocket socket = new HostileSocket(
            node.spec().host(), flood.isWebSocket ? node.spec().webSocketPort() : node.spec().tcpPort());
        socket.send(flood.first);
        return socket;
    }

    /** Sends as much as the session node accepts. A connection that it has closed is replaced. */
    private void continueFlood(final FaultyCluster cluster, final List<HostileSocket> sockets, final int index)
    {
        final HostileSocket socket = sockets.get(index);
        socket.read(ignored.clear());
        socket.send(floods.get(index % floods.size()).next);
        if (socket.isClosed())
        {
            socket.close();
            sockets.set(index, open(cluster, index));
        }
    }

    private static long pauses(final FaultyCluster cluster)
    {
        return cluster.sessions().stream().mapToLong((node) -> cluster.counter(node, PAUSES)).sum();
    }
}
