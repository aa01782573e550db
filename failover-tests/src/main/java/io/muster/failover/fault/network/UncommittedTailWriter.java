package io.muster.failover.fault.network;

import io.aeron.cluster.client.AeronCluster;
import io.muster.benchmarks.LoadClient;
import io.muster.failover.fault.environment.NetworkNamespaces;
import io.muster.node.Await;
import io.muster.node.settings.NodeSettings;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A client that appends messages to the log of a leader which is isolated from all but this process. They have no
 * meaning, and are never applied, since no other master receives them.
 */
final class UncommittedTailWriter implements AutoCloseable
{
    private static final int MESSAGE_BYTES = 1_000;
    private static final long PATIENCE_MS = 200;
    /** Less than the time after which the isolated leader steps down. */
    private static final long REQUIRED_PATIENCE_MS = 3_000;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
    private final LoadClient client;
    private final AeronCluster cluster;

    /** Opens a session; the cluster must be healthy. */
    UncommittedTailWriter(final LocalCluster nodes)
    {
        client = new LoadClient(
            Map.of(NodeSettings.CLUSTER_KEY_FILE, nodes.clusterKeyFile().toString()), System.err::println);
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(client.aeron)
            .ownsAeronClient(false)
            .messageTimeoutNs(CONNECT_TIMEOUT_NS)
            .ingressChannel("aeron:udp?term-length=1m")
            .ingressEndpoints(nodes.nodes(ProcessKind.MASTER).stream()
                .map((node) -> node.spec().number() + "=" + node.spec().host() + ":" + node.spec().firstPort())
                .collect(Collectors.joining(",")))
            .egressChannel("aeron:udp?term-length=64k|endpoint=" + NetworkNamespaces.ownAddress() + ":0"));
    }

    /**
     * Writes messages until the leader accepts no more, since no follower acknowledges. Returns the accepted bytes.
     *
     * @param bytesMin below this, back pressure is taken for a pause of the machine, and waited for longer.
     */
    int write(final int bytesMin, final int bytesMax)
    {
        int written = 0;
        while (written < bytesMax && Await.within(written < bytesMin ? REQUIRED_PATIENCE_MS : PATIENCE_MS,
            () -> cluster.offer(message, 0, MESSAGE_BYTES) > 0))
        {
            written += MESSAGE_BYTES;
        }
        return written;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(cluster, client);
    }
}
