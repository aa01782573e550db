package io.muster.operations.find;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Sends a query to the replicas of a local cluster in turn until a ready one replies. A replica that is not ready may
 * be replaying its log, and would reply with an old state. If none is ready, the reply with the latest state counts.
 * <p>
 * A ready replica may be a little behind too, which after a restart can be hours of a quiet cluster. So a reply that is
 * older than an earlier reply counts only if no replica has a later state, as after a restore.
 */
public final class Replicas implements UnaryOperator<byte[]>
{
    private final LocalCluster cluster;
    private final List<LocalNode> replicas;
    private LocalNode respondingReplica;

    private record Reply(LocalNode replica, long position, byte[] bytes)
    {
    }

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
        final List<LocalNode> behind = new ArrayList<>();
        final long readPosition = cluster.readPosition().get();
        for (final LocalNode replica : replicas)
        {
            // The probe comes first, since a replica may become ready just after it has replied with an old state.
            if (!cluster.probe(replica, "/readyz"))
            {
                behind.add(replica);
                continue;
            }

            final Optional<Reply> reply = send(replica, query);
            if (reply.isPresent() && reply.get().position >= readPosition)
            {
                return accept(reply.get());
            }
            reply.ifPresent((old) -> behind.add(replica));
        }

        return behind.stream().flatMap((replica) -> send(replica, query).stream())
            .max(Comparator.comparingLong(Reply::position)).map(this::accept)
            .orElseThrow(() -> new CodedException(ErrorCode.REPLICAS_UNREACHABLE, "no master replies"));
    }

    private Optional<Reply> send(final LocalNode replica, final byte[] query)
    {
        return cluster.query(replica, query).flatMap((bytes) ->
        {
            final QueryReply reply = QueryReply.of(bytes);
            return mayAnotherReplicaReply(reply.refusal()) ? Optional.empty() :
                Optional.of(new Reply(replica,
                reply.refusal() == RefusalCode.NONE ? reply.position() : cluster.readPosition().get(), bytes));
        });
    }

    private byte[] accept(final Reply reply)
    {
        respondingReplica = reply.replica;
        cluster.readPosition().set(reply.position);

        return reply.bytes;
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
