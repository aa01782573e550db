package io.muster.operations.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.DrainStep;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** The steps with which a node stops or restarts without harm to the cluster. Each one reads its conditions again. */
public final class NodeSteps
{
    private static final long LEADER_CHANGE_MS = 15_000;
    private static final long POLL_MS = 100;
    private static final long RESUME_MS = 30_000;
    /** Status pages are updated ten times a second, and not at the same moment. */
    private static final long CATCH_UP_MS = 300;

    private final NodeControl control;
    private final OperationProgress progress;
    private final Duration timeout;

    /** @param timeout of each condition. */
    public NodeSteps(final NodeControl control, final OperationProgress progress, final Duration timeout)
    {
        this.control = control;
        this.progress = progress;
        this.timeout = timeout;
    }

    /**
     * Waits until the others can do without a node.
     *
     * @param changing names of nodes that are about to stop.
     * @throws CodedException QUORUM_NEEDED or NODES_NEEDED.
     */
    void awaitSafe(final LocalNode node, final Set<String> changing)
    {
        control.nodesOfProcess(node).forEach((each) -> awaitOthers(each, changing));
    }

    private void awaitOthers(final LocalNode node, final Set<String> changing)
    {
        final boolean isMaster = node.spec().kind() == ProcessKind.MASTER;
        await("wait until " + node + " can stop", isMaster ? ErrorCode.QUORUM_NEEDED : ErrorCode.NODES_NEEDED, () ->
        {
            final LocalCluster cluster = control.cluster();
            final List<LocalNode> others = cluster.nodes(node.spec().kind()).stream()
                .filter((other) -> !other.name().equals(node.name())).toList();
            final List<String> problems = others.stream().map((other) -> isChanging(other, changing) ?
                "another operation changes " + other : problemOf(cluster, other)).filter(Objects::nonNull).toList();
            final int needed = isMaster ? cluster.nodes(ProcessKind.MASTER).size() / 2 + 1 : Math.min(1, others.size());
            return others.size() - problems.size() >= needed ? null :
                (problems.isEmpty() ? "there are too few other masters" : problems.get(0)) +
                ", so " + node + " must run";
        });
    }

    private boolean isChanging(final LocalNode node, final Set<String> changing)
    {
        return !changing.isEmpty() &&
            control.nodesOfProcess(node).stream().map(NodeSteps::targetOf).anyMatch(changing::contains);
    }

    /** Returns the name of a node in the operations of the log, which knows only its id. */
    private static String targetOf(final LocalNode node)
    {
        return node.spec().kind() == ProcessKind.MASTER ? node.name() : "node-" + node.spec().nodeId();
    }

    /**
     * Returns the reason for which a node cannot take over, or null. A follower with a slow disk or network reports
     * that it is ready, because it has applied all that it has stored. So it is compared with the leader.
     */
    private static String problemOf(final LocalCluster cluster, final LocalNode node)
    {
        if (!cluster.probe(node, "/readyz"))
        {
            return node + " is not ready";
        }
        if (node.spec().kind() != ProcessKind.MASTER)
        {
            return null;
        }
        final long end = cluster.leader().map((leader) -> positionOf(cluster, leader)).orElse(0L);
        return Await.within(CATCH_UP_MS, () -> end - positionOf(cluster, node) <= NodeStatus.BEHIND_BYTES_MAX) ? null :
            String.format(Locale.ROOT, "%s is %,d KiB behind the leader", node, end - positionOf(cluster, node) >> 10);
    }

    private static long positionOf(final LocalCluster cluster, final LocalNode master)
    {
        return cluster.status(master).map((status) -> status.number(NodeStatus.POSITION)).orElse(0L);
    }

    /**
     * Prepares the stop of a node: a leader hands over, and another node is drained.
     *
     * @param operation of which this is a step.
     */
    public void release(final LocalNode node, final Operation operation, final DrainOptions drain)
    {
        if (node.spec().kind() != ProcessKind.MASTER)
        {
            if (!drain.deadline().isZero())
            {
                control.nodesOfProcess(node).forEach((each) ->
                    new DrainStep(new OperationClient(control.cluster()), progress).by(operation.text("by"))
                        .savingGames(control.cluster().savesAllGames(each))
                        .run(OperationTarget.of(each), drain, operation.toString(), operation.id()));
            }
            return;
        }
        final LocalCluster cluster = control.cluster();
        if (cluster.status(node).filter(NodeStatus::isLeader).isPresent())
        {
            // The standbys that a roll has restarted already come first.
            handOver(cluster.nodes(ProcessKind.MASTER).stream().filter((master) -> !master.name().equals(node.name()))
                .max(Comparator.comparing((LocalNode master) -> problemOf(cluster, master) == null)
                    .thenComparingLong(this::startedMs)).orElseThrow(), operation);
        }
    }

    /** A master whose host agent does not reply can lead too. */
    private long startedMs(final LocalNode master)
    {
        try
        {
            return control.startedMs(master);
        }
        catch (final CodedException ex)
        {
            return 0;
        }
    }

    private void handOver(final LocalNode next, final Operation operation)
    {
        progress.phase("hand over to " + next);
        final OperationClient client = new OperationClient(control.cluster());
        final Operation change = client.begin(OperationRequest
            .of(OperationKind.PROMOTE, OperationTarget.of(next), operation.toString())
            .withTimeout(Duration.ofMillis(LEADER_CHANGE_MS)).withBy(operation.text("by")).asPartOf(operation.id()));
        if (!Await.within(2 * LEADER_CHANGE_MS, () -> hasEnded(client, change.id())) ||
            !client.find(change.id()).isDone())
        {
            throw new CodedException(ErrorCode.ENDED_OTHERWISE, next + " did not become the leader");
        }
    }

    /** While the leader changes, no master may reply. */
    private static boolean hasEnded(final OperationClient client, final long id)
    {
        try
        {
            return !client.find(id).isActive();
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }

    /** Restarts a node, and waits until it is ready. @throws CodedException NODE_FAILED or NODE_START_TIMEOUT. */
    public void restart(final LocalNode node, final String build)
    {
        progress.phase("restart " + node);
        control.restart(node, build);
        control.nodesOfProcess(node).forEach(this::awaitReady);
        // Only then have the masters counted the saved games that do not resume.
        Await.within(RESUME_MS, () -> savedGames(node) == 0);
    }

    /** Returns the number of instances that wait for a game node which has stopped; 0 if no master replies. */
    long savedGames(final LocalNode stopped)
    {
        final LocalNode node = control.nodesOfProcess(stopped).get(0);
        final LocalCluster cluster = control.cluster();
        try
        {
            return node.spec().kind() != ProcessKind.GAME ? 0 :
                new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER)))
                    .byId("nodes", node.spec().nodeId()).filter((row) -> row.path("suspended").asBoolean())
                    .map((row) -> row.path("load").asLong()).orElse(0L);
        }
        catch (final CodedException ex)
        {
            return 0;
        }
    }

    /**
     * Waits until a node is ready, or lacks only a higher feature level.
     *
     * @throws CodedException NODE_FAILED or NODE_START_TIMEOUT.
     */
    public void awaitReady(final LocalNode node)
    {
        await("wait until " + node + " is ready", ErrorCode.NODE_START_TIMEOUT, () ->
        {
            final String failure = control.failure(node);
            if (failure != null)
            {
                throw new CodedException(ErrorCode.NODE_FAILED, node + " has stopped again: " + failure);
            }
            final LocalCluster cluster = control.cluster();
            final LocalNode restarted = cluster.node(node.spec().kind(), node.spec().number());
            final boolean isReady = cluster.probe(restarted, "/readyz") && cluster.isHealthy(restarted);
            return isReady ? null : node + " is not ready";
        });
    }

    /** Waits until there is no problem. @throws CodedException the given error, or ENDED_OTHERWISE if cancelled. */
    private void await(final String phase, final ErrorCode error, final Supplier<String> problem)
    {
        progress.phase(phase);
        final String[] last = new String[1];
        final boolean holds = Await.within(timeout.toMillis(), () ->
        {
            last[0] = problem.get();
            if (last[0] != null && progress.isCancelled())
            {
                throw new CodedException(ErrorCode.ENDED_OTHERWISE, "cancelled; " + last[0]);
            }
            if (last[0] != null && !timeout.isZero())
            {
                progress.phase(phase + ": " + last[0]);
                Await.delay(POLL_MS);
            }
            return last[0] == null;
        });
        if (!holds)
        {
            throw new CodedException(error,
                last[0] + (timeout.isZero() ? "" : ", after " + timeout.toSeconds() + " s"));
        }
    }
}
