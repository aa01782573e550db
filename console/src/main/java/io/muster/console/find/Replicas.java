package io.muster.console.find;

import io.muster.codecs.RefusalCode;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Sends a query to the replicas of a local cluster in turn until one replies. */
public final class Replicas implements UnaryOperator<byte[]>
{
    private final LocalCluster cluster;
    private final List<LocalNode> replicas;
    private LocalNode respondingReplica;

    /** @param replicas in the order in which they are queried. */
    public Replicas(final LocalCluster cluster, final List<LocalNode> replicas)
    {
        this.cluster = cluster;
        this.replicas = replicas;
    }

    /** @throws CodedException REPLICAS_UNREACHABLE. */
    @Override
    public byte[] apply(final byte[] query)
    {
        for (final LocalNode replica : replicas)
        {
            final Optional<byte[]> reply = cluster.query(replica, query);
            if (reply.isPresent() && !mayAnotherReplicaReply(QueryReply.of(reply.get()).refusal()))
            {
                respondingReplica = replica;
                return reply.get();
            }
        }
        throw new CodedException(ErrorCode.REPLICAS_UNREACHABLE,
            "no master replies");
    }

    private static boolean mayAnotherReplicaReply(final RefusalCode refusal)
    {
        return refusal == RefusalCode.QUERIES_FULL || refusal == RefusalCode.POSITION_NOT_REACHED;
    }

    /** Returns the replica that replied last. */
    public LocalNode respondingReplica()
    {
        return respondingReplica;
    }
}
