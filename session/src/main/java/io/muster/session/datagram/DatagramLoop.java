package io.muster.session.datagram;

import io.muster.codecs.DatagramsOfferedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SessionNumberingEncoder;
import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.session.frame.BatchClock;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.ObjectHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The datagrams of the connections of one event loop. Only the methods that say so may run on another thread. */
public final class DatagramLoop
{
    /** Datagrams that wait for this loop after another loop has read them. Further ones are dropped. */
    private static final int WAITING_MAX = 4_096;
    private static final int FLUSHED_TOGETHER = 64;

    final DatagramBuffers buffers = new DatagramBuffers();
    final SecureRandom random = new SecureRandom();
    final DatagramCounters counters;

    private final Long2ObjectHashMap<PlayerDatagrams> players = new Long2ObjectHashMap<>();
    private final ObjectHashSet<PlayerDatagrams> accepted = new ObjectHashSet<>();
    private final ArrayList<PlayerDatagrams> due = new ArrayList<>();
    private final UnsafeBuffer incoming = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionNumberingEncoder numbering = new SessionNumberingEncoder();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final AtomicInteger waiting = new AtomicInteger();
    private final DatagramPort port;
    private final EventExecutor executor;
    private final BatchClock clock;
    private final Runnable flushAll;

    DatagramLoop(final DatagramPort port, final EventExecutor executor, final BatchClock clock, final Runnable flushAll)
    {
        this.port = port;
        this.executor = executor;
        this.clock = clock;
        this.flushAll = flushAll;
        counters = port.counters;
    }

    /** Writes DatagramsOffered to a connection. Returns null if the node has no port for datagrams. */
    public PlayerDatagrams offer(final PlayerConnection connection)
    {
        if (!port.isOpen())
        {
            return null;
        }
        port.onOffer(connection.calledAddress());
        final byte[] secret = new byte[UdpEnvelope.SECRET_BYTES];
        random.nextBytes(secret);
        new UnsafeBuffer(secret).putLong(0, connection.id(), ByteOrder.LITTLE_ENDIAN);
        final PlayerDatagrams player = new PlayerDatagrams(this, connection, secret);
        players.put(connection.id(), player);
        final byte[] hashes = port.certificateHashes();
        connection.write(message, 0, new DatagramsOfferedEncoder().wrapAndApplyHeader(message, 0, header)
            .port(port.playerPort()).host(port.playerHost).putSecret(secret, 0, secret.length)
            .putCertificateHashes(hashes, 0, hashes.length).limit());
        return player;
    }

    /** True if any player has accepted an offer, so that {@link #pollAll} has work. */
    public boolean hasPaths()
    {
        return !accepted.isEmpty();
    }

    void onAccepted(final PlayerDatagrams player)
    {
        accepted.add(player);
    }

    /** Adds the players with datagrams to the next {@link #flush}, for their timers. */
    public void pollAll()
    {
        for (final PlayerDatagrams player : accepted)
        {
            player.pollIfDue();
        }
    }

    /** Sends the datagrams that are due. It may write to connections. */
    public void flush()
    {
        for (int i = 0; i < due.size(); i++)
        {
            due.get(i).isDue = false;
            due.get(i).poll();
        }
        due.clear();
    }

    void pollSoon(final PlayerDatagrams player)
    {
        if (!player.isDue)
        {
            player.isDue = true;
            due.add(player);
        }
    }

    void remove(final long connectionId)
    {
        accepted.remove(players.remove(connectionId));
    }

    long nowNs()
    {
        return clock.nanoTime();
    }

    /** Ends the datagrams of one read. Any thread may call it. */
    void onReadComplete()
    {
        if (executor.inEventLoop())
        {
            flushAll.run();
        }
    }

    /** Receives a datagram within the limits of length. Any thread may call it. @param sender null for WebTransport. */
    void onDatagram(
        final long connectionId, final ByteBuf datagram, final InetSocketAddress sender, final DatagramSocket socket)
    {
        if (executor.inEventLoop())
        {
            receive(connectionId, datagram, sender, socket);
        }
        else if (waiting.get() >= WAITING_MAX)
        {
            counters.shed.increment();
        }
        else
        {
            waiting.incrementAndGet();
            datagram.retain();
            executor.execute(() ->
            {
                receive(connectionId, datagram, sender, socket);
                datagram.release();
                if (waiting.decrementAndGet() % FLUSHED_TOGETHER == 0)
                {
                    flushAll.run();
                }
            });
        }
    }

    private void receive(
        final long connectionId, final ByteBuf datagram, final InetSocketAddress sender, final DatagramSocket socket)
    {
        final PlayerDatagrams player = players.get(connectionId);
        final int length = datagram.readableBytes();
        if (player == null)
        {
            counters.forged.increment();
            return;
        }
        clock.update();
        datagram.getBytes(datagram.readerIndex(), incoming.byteArray(), 0, length);
        if (sender == null)
        {
            player.onWebTransport(incoming, length);
        }
        else
        {
            player.onUdp(incoming, length, sender, socket);
        }
    }

    /** Accepts or refuses the session of a browser. Any thread may call it. */
    void onSession(final WebTransportSession session, final long connectionId, final byte[] secret)
    {
        executor.execute(() ->
        {
            final PlayerDatagrams player = players.get(connectionId);
            session.onChecked(player != null && player.onSession(session, secret));
        });
    }

    void writeNumbering(final PlayerConnection connection, final long next, final int lastPacket)
    {
        connection.write(message, 0,
            numbering.wrapAndApplyHeader(message, 0, header).nextSeq(next).lastDatagram(lastPacket).limit());
    }
}
