package io.muster.failover.node;

import io.aeron.ExclusivePublication;
import io.muster.benchmarks.LoadClient;
import io.muster.codecs.StreamIds;
import io.muster.failover.fault.peer.ForgedMessages;
import io.muster.failover.fault.peer.ForgedMessages.ForgedMessage;
import io.muster.failover.fault.peer.Stranger;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.NodeSettings;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Nodes count empty and random messages from processes with the cluster's key, and refuse everything from others.
 * Games continue.
 */
abstract class MalformedMessagesTest
{
    private static final int MESSAGES = 2_048;
    private static final int BYTES_MAX = 40;
    private static final int FORGERIES = 10;
    private static final long SEED = 13;
    /** The lobby accepts one line per second from each player. */
    private static final long LINE_NS = TimeUnit.MILLISECONDS.toNanos(1_200);

    private final TestCluster cluster;
    private final Random random = new Random(SEED);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[BYTES_MAX]);
    private int lines;
    private long nextLineNs = System.nanoTime();

    MalformedMessagesTest(final TestCluster cluster)
    {
        this.cluster = cluster;
    }

    @Test
    void shouldCountMalformedMessagesRefuseStrangersAndContinue() throws IOException
    {
        final TestPlayer ada = cluster.login("Ada");
        ada.player().rooms().create("lobby");
        cluster.await(ada::isSeated, ada);
        final Map<String, String> settings =
            Map.of(NodeSettings.CLUSTER_KEY_FILE, cluster.processes.clusterKeyFile().toString());
        try (LoadClient client = new LoadClient(settings))
        {
            for (final LocalNode node : cluster.processes.nodes())
            {
                final int port = node.spec().kind() == ProcessKind.MASTER ?
                    node.spec().firstPort() + MasterMembers.ReplicaPort.WITNESS.ordinal() : node.spec().playPort();
                final int stream = node.spec().kind() == ProcessKind.MASTER ? StreamIds.WITNESS : StreamIds.PLAY;
                try (ExclusivePublication publication = client.aeron.addExclusivePublication(
                    "aeron:udp?endpoint=" + node.spec().host() + ":" + port, stream))
                {
                    shouldCount(node, publication, ada);
                }
                shouldContinue(ada);
            }
        }
        shouldRefuseStrangers(ada);
        cluster.login("Bob");
        assertNull(ada.closed());
        assertEquals(0, ada.disconnections());
    }

    /** Forged messages at each port: registrations, votes, requests to the archive, witnesses, seats and more. */
    private void shouldRefuseStrangers(final TestPlayer ada) throws IOException
    {
        try (Stranger stranger = new Stranger())
        {
            for (final LocalNode node : cluster.processes.nodes())
            {
                for (final ForgedMessage message : ForgedMessages.of(node.spec(), stranger.replyPort()))
                {
                    shouldRefuse(node, message, stranger, ada);
                }
                final String log = Files.readString(node.spec().log());
                assertTrue(log.contains("muster: M0160 refused a stream from " + Stranger.ADDRESS + ":"), log);
            }
            shouldContinue(ada);
            assertFalse(stranger.hasReply());
        }
    }

    private void shouldRefuse(
        final LocalNode node, final ForgedMessage message, final Stranger stranger, final TestPlayer ada)
    {
        final long refused = counter(node, "peers_refused_total");
        final long datagramsRefused = counter(node, "peer_datagrams_refused_total");
        for (int i = 0; i < FORGERIES; i++)
        {
            stranger.send(node.spec().host(), message, 1);
        }
        cluster.await(() ->
            counter(node, "peers_refused_total") == refused + FORGERIES &&
            counter(node, "peer_datagrams_refused_total") >= datagramsRefused + FORGERIES, ada);
        assertTrue(cluster.processes.isHealthy(node), message::effect);
    }

    private void shouldCount(final LocalNode node, final ExclusivePublication publication, final TestPlayer ada)
    {
        final long before = malformed(node);
        for (int i = 0; i < MESSAGES; i++)
        {
            send(publication, 0, ada);
            random.nextBytes(message.byteArray());
            send(publication, 1 + random.nextInt(BYTES_MAX), ada);
        }
        cluster.await(() -> malformed(node) >= before + 2 * MESSAGES, ada);
        assertEquals(before + 2 * MESSAGES, malformed(node), () -> node + " with seed " + SEED);
        assertTrue(cluster.processes.isHealthy(node), node::toString);
    }

    private void send(final ExclusivePublication publication, final int length, final TestPlayer ada)
    {
        cluster.await(() -> publication.offer(message, 0, length) > 0, ada);
    }

    private long malformed(final LocalNode node)
    {
        final String counter = switch (node.spec().kind())
        {
            case MASTER -> "claims_malformed_total";
            case SESSION -> "messages_unknown_total";
            case GAME, MATCH, WORLD -> "packets_malformed_total";
        };
        return counter(node, counter);
    }

    private long counter(final LocalNode node, final String name)
    {
        return cluster.processes.status(node).orElseThrow().number(name);
    }

    private void shouldContinue(final TestPlayer ada)
    {
        cluster.await(() -> System.nanoTime() - nextLineNs >= 0, ada);
        lines++;
        final byte[] line = ("line " + lines).getBytes(StandardCharsets.US_ASCII);
        assertNotEquals(0, ada.player().input(new UnsafeBuffer(line), 0, line.length));
        cluster.await(() -> ada.shown().equals("Ada: line " + lines), ada);
        nextLineNs = System.nanoTime() + LINE_NS;
    }
}
