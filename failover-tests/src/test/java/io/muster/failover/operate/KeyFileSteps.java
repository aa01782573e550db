package io.muster.failover.operate;

import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.key.Encryption;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeStatus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

/** Changes the key file of a running cluster, as an operator does. */
public final class KeyFileSteps
{
    private KeyFileSteps()
    {
    }

    /** Takes each step when all nodes have taken the previous step. @param secrets lines of the file. */
    public static void take(final LocalCluster nodes, final String secrets, final Encryption... steps)
    {
        Stream.of(steps).forEach((step) ->
        {
            try
            {
                DurableFiles.writeSecret(nodes.clusterKeyFile(), secrets + "encryption = " + step.word() + "\n");
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            nodes.nodes().forEach((node) -> Await.until(Operator.COMMAND_S, () -> step + " on " + node, () ->
                nodes.status(node).filter((it) -> it.number(NodeStatus.ENCRYPTION) == step.ordinal()).isPresent()));
        });
    }
}
