package io.muster.console.operate.leave;

import io.muster.codecs.TargetKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.DrainStep;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.leader.LeaderChangeRequest;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A node whose process is about to stop. What is not possible yet is tried again until the grace time has passed. */
final class LeavingNode
{
    /** The failures after which a drain can succeed a moment later. */
    private static final Set<ErrorCode> TEMPORARY = Set.of(ErrorCode.NOBODY_LEADS, ErrorCode.REPLICAS_UNREACHABLE,
        ErrorCode.OPERATION_RUNNING, ErrorCode.OPERATIONS_FULL, ErrorCode.RESULT_UNKNOWN);
    private static final long RETRY_MS = 250;

    private final LocalCluster cluster;
    private final Duration grace;
    private final String reason;
    private final Consumer<String> out;
    private final long beginNs = System.nanoTime();
    private volatile String obstacle = "the node cannot stop yet";

    /** @param out receives a line for each step. */
    LeavingNode(final LocalCluster cluster, final Duration grace, final String reason, final Consumer<String> out)
    {
        this.cluster = cluster;
        this.grace = grace;
        this.reason = reason;
        this.out = out;
    }

    /** Returns the reason for which the node waits. Any thread may call this. */
    String obstacle()
    {
        return "waiting: " + obstacle;
    }

    private Duration left()
    {
        return grace.minusNanos(System.nanoTime() - beginNs);
    }

    /**
     * Drains a session node or a game node.
     *
     * @param savesGames as in {@link DrainStep#savingGames}.
     * @throws CodedException ENDED_OTHERWISE, or why it was refused.
     */
    void drain(final int nodeId, final boolean savesGames)
    {
        final AtomicBoolean isDrained = new AtomicBoolean();
        final DrainStep step =
            new DrainStep(new OperationClient(cluster), OperationProgress.NONE).savingGames(savesGames)
                .onEnded((drain) ->
                {
                    isDrained.set(true);
                    OperationText.games(drain).ifPresent(out);
                });
        final OperationTarget target = new OperationTarget(TargetKind.NODE, nodeId);
        while (true)
        {
            try
            {
                final long rest = step.run(target, DrainOptions.beforeStop(left()), reason, 0);
                if (rest > 0)
                {
                    throw new CodedException(ErrorCode.ENDED_OTHERWISE, "node " + nodeId + " has " + rest +
                        " players or instances left after " + grace.toSeconds() + " s");
                }
                out.accept("Node " + nodeId + (savesGames ? " loses no game." : isDrained.get() ? " is empty." :
                    " is down, drained, or the last of its kind.") + " Its process can stop.");
                return;
            }
            catch (final CodedException ex)
            {
                if (!TEMPORARY.contains(ex.error()) || left().toMillis() <= RETRY_MS)
                {
                    throw ex;
                }
                obstacle = ex.getMessage();
            }
            Await.delay(RETRY_MS);
        }
    }

    /** Makes another master the leader, and waits until this one can stop. @throws CodedException QUORUM_NEEDED. */
    void handOver(final int memberId)
    {
        final LocalNode master = cluster.node(ProcessKind.MASTER, memberId);
        String problem = problemOf(master);
        while (problem != null)
        {
            if (left().toMillis() <= RETRY_MS)
            {
                throw new CodedException(
                    ErrorCode.QUORUM_NEEDED, master + " cannot stop without harm: " + problem);
            }
            obstacle = problem;
            Await.delay(RETRY_MS);
            problem = problemOf(master);
        }
        out.accept("The others can do without " + master + ". Its process can stop.");
    }

    /** Returns the reason for which the master cannot stop yet, or null. A leader hands over. */
    private String problemOf(final LocalNode master)
    {
        try
        {
            if (cluster.status(master).filter(NodeStatus::isLeader).isPresent())
            {
                LeaderChangeRequest.requirePossible(cluster, null, null);
                final LeaderChangeRequest change = LeaderChangeRequest.demote(cluster, master, reason);
                change.begin();
                out.accept(change.awaitLeader() + " leads now.");
            }
            return cluster.probe(master, "/stopsafe") ? null :
                "the others are no healthy quorum, or an operation changes the cluster";
        }
        catch (final CodedException ex)
        {
            return ex.getMessage();
        }
    }
}
