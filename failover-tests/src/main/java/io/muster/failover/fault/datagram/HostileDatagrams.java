package io.muster.failover.fault.datagram;

import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.session.ring.ConnectionIds;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static io.muster.failover.fault.datagram.BlockedDatagrams.sum;

/** A stranger sends noise, forged datagrams of real connections, and beginnings of QUIC to the players' UDP port. */
public final class HostileDatagrams implements Fault
{
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(15);
    private static final int BURST = 40;
    private static final long INTERVAL_MS = 10;
    private static final int BYTES_MAX = 1_400;
    /** The ids of the first connections of a node are easy to guess. */
    private static final int GUESSED_SLOTS = 16;
    private static final int QUIC_INITIAL = 0xC0;
    private static final int QUIC_ID_BYTES = 20;

    private final Random random = new Random(1);
    private final ByteBuffer bytes = ByteBuffer.allocate(BYTES_MAX);

    @Override
    public String name()
    {
        return "hostile-datagrams";
    }

    @Override
    public String description()
    {
        return "a stranger sends forged, cut and oversized datagrams to the port of the players";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.SESSION, "session.datagrams", "true");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long before = dropped(cluster);
        long sentBytes = 0;
        long repliedBytes = 0;
        try (DatagramChannel socket = DatagramChannel.open())
        {
            socket.configureBlocking(false);
            for (final long endNs = System.nanoTime() + ATTACK_NS; System.nanoTime() - endNs < 0;)
            {
                for (int i = 0; i < BURST; i++)
                {
                    final LocalNode node = cluster.sessions().get(i % cluster.sessions().size());
                    sentBytes += socket.send(
                        next(), new InetSocketAddress(node.spec().host(), node.spec().webSocketPort()));
                }
                Await.delay(INTERVAL_MS);
                while (socket.receive(bytes.clear()) != null)
                {
                    repliedBytes += bytes.position();
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final long dropped = dropped(cluster) - before;
        IneffectiveFaultException.unless(dropped > 0 && sum(cluster, "datagrams_received_total") > 0,
            "no datagram was dropped, or nobody played over UDP");
        if (repliedBytes > sentBytes)
        {
            cluster.addViolation("the nodes replied to " + sentBytes + " bytes of a stranger with " + repliedBytes);
        }
        return dropped + " datagrams were dropped; " + sentBytes + " bytes got replies of " + repliedBytes;
    }

    private ByteBuffer next()
    {
        random.nextBytes(bytes.array());
        final int kind = random.nextInt(3);
        bytes.clear();
        if (kind == 0)
        {
            final int slot = random.nextInt(GUESSED_SLOTS);
            bytes.put(UdpEnvelope.FROM_PLAYER).order(ByteOrder.LITTLE_ENDIAN)
                .putLong(ConnectionIds.of(slot + 1, 0, slot)).order(ByteOrder.BIG_ENDIAN);
        }
        else if (kind == 1)
        {
            // The version 1, two ids, and no token.
            bytes.put((byte)QUIC_INITIAL).putInt(1).put((byte)QUIC_ID_BYTES);
            bytes.position(bytes.position() + QUIC_ID_BYTES).put((byte)0).put((byte)0);
        }
        return bytes.position(0).limit(random.nextInt(BYTES_MAX));
    }

    private static long dropped(final FaultyCluster cluster)
    {
        return sum(cluster, "datagrams_forged_total") + sum(cluster, "datagrams_malformed_total");
    }
}
