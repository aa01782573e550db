package io.muster.operations.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationClient.OperationSteps;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.time.Duration;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * An operation on the processes of nodes, for the command line and the admin API. The methods that return one check its
 * preconditions, and throw a {@link CodedException} with the reason of a refusal.
 */
public record NodeOperation(OperationRequest request, OperationSteps steps)
{
    /** The time that a node has to become ready. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** The time for which a node must be ready before a roll continues. */
    public static final Duration SETTLE = Duration.ofSeconds(5);

    private static final Duration RESERVE = Duration.ofHours(2);

    /** Returns the start of a node. A running one is not changed. @param build null for the same as before. */
    public static NodeOperation start(final HostedNodes control, final LocalNode node, final String build)
    {
        requireBuild(control, node, build);
        if (control.startedMs(node) != 0 && build != null && !build.equals(control.build(node)))
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, node + " runs already, with the build " +
                control.build(node) + "; ./muster restart " + node + " --build " + build + " changes it");
        }
        return of(OperationKind.START, control, node, (operation, progress) ->
        {
            if (control.startedMs(node) != 0)
            {
                return node + " runs already";
            }
            new NodeSteps(control, progress, TIMEOUT).restart(node, build);
            return node + " is ready";
        });
    }

    /**
     * Returns the stop of a node, which is started again if the kind is RESTART.
     *
     * @param drain of a node other than a master; null to stop it at once, even if no other one is ready.
     */
    public static NodeOperation stop(final OperationKind kind, final HostedNodes control, final LocalNode node,
        final DrainOptions drain, final String build)
    {
        final boolean isChecked = drain != null || node.spec().kind() == ProcessKind.MASTER;
        requireBuild(control, node, build);
        if (isChecked)
        {
            requireSafe(control, node);
        }
        return of(kind, control, node, (operation, progress) ->
        {
            if (isChecked)
            {
                requireSafe(control, node, operation);
            }
            final NodeSteps steps = new NodeSteps(control, progress, TIMEOUT);
            if (drain != null)
            {
                steps.release(node, operation, drain);
            }
            if (kind == OperationKind.RESTART)
            {
                steps.restart(node, build);
                return node + " is ready";
            }
            progress.phase("stop " + node);
            control.stop(node);
            final long saved = steps.savedGames(node);
            return node + " has stopped" + (saved == 0 ? "" :
                "; saved games that end after master.reclaim if another game node serves: " + saved);
        });
    }

    /** Returns the stop of a node other than a master, after the start of another one that takes over its work. */
    public static NodeOperation replace(final HostedNodes control, final LocalNode node, final LocalNode successor,
        final DrainOptions drain)
    {
        final ProcessKind kind = node.spec().kind();
        if (kind == ProcessKind.MASTER || kind != successor.spec().kind() || node.name().equals(successor.name()))
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, successor + " cannot do the work of " + node);
        }
        if (control.startedMs(successor) != 0 && !control.cluster().probe(successor, "/readyz"))
        {
            throw new CodedException(ErrorCode.NODES_NEEDED, successor + " is not ready, so " + node + " must run");
        }
        final OperationSteps start = start(control, successor, null).steps;
        return of(OperationKind.REPLACE, control, node, (operation, progress) ->
        {
            start.run(operation, progress);
            return stop(OperationKind.REPLACE, control, node, drain, null).steps.run(operation, progress);
        });
    }

    /** Returns a drill that kills a node while simulated players play. Its result is their verdict. */
    public static NodeOperation drill(final HostedNodes control, final LocalNode node)
    {
        requireSafe(control, node);
        final NodeDrill drill = ServiceLoader.load(NodeDrill.class, NodeDrill.class.getClassLoader()).findFirst()
            .orElseThrow(() -> ErrorCode.API_NOT_CONFIGURED.exception("this installation has no simulated players"));
        return of(OperationKind.DRILL, control, node,
            (operation, progress) -> drill.run(control, node, operation, progress));
    }

    /** Returns a roll. @param nodes {@code all}, or names and kinds of nodes, separated by commas. */
    public static NodeOperation roll(
        final HostedNodes control, final String nodes, final Duration grace, final String build,
        final Duration settle, final Duration timeout)
    {
        return roll(control, RollPlan.of(control, nodes, build, settle, grace), timeout, (line) -> {});
    }

    public static NodeOperation roll(final HostedNodes control, final RollPlan plan, final Duration timeout,
        final Consumer<String> out)
    {
        final Duration needed = plan.settle().plus(timeout).plus(plan.grace())
            .multipliedBy(plan.nodes(control).size()).plus(RESERVE);
        final OperationRequest request = control.request(OperationKind.ROLL, OperationTarget.CLUSTER)
            .withParameters(plan.text())
            .withTimeout(needed.compareTo(OperationRequest.TIMEOUT_MAX) < 0 ? needed : OperationRequest.TIMEOUT_MAX);
        return new NodeOperation(request, new Roll(control, plan, timeout, out));
    }

    public static NodeOperation of(
        final OperationKind kind, final HostedNodes control, final LocalNode node, final OperationSteps steps)
    {
        return new NodeOperation(control.request(kind, OperationTarget.of(node)).withTimeout(RESERVE), steps);
    }

    /** @throws CodedException QUORUM_NEEDED or NODES_NEEDED. */
    public static void requireSafe(final NodeControl control, final LocalNode node)
    {
        new NodeSteps(control, OperationProgress.NONE, Duration.ZERO).awaitSafe(node, Set.of());
    }

    /**
     * Checks again when the operation has begun. Nodes of earlier operations do not count, although they may still be
     * ready: otherwise two simultaneous requests could stop the last two nodes.
     */
    public static void requireSafe(final NodeControl control, final LocalNode node, final Operation operation)
    {
        final Set<String> changing = new OperationClient(control.cluster()).findActive().stream()
            .filter((other) -> other.id() < operation.id()).map((other) -> other.text("target"))
            .collect(Collectors.toSet());
        new NodeSteps(control, OperationProgress.NONE, Duration.ZERO).awaitSafe(node, changing);
    }

    private static void requireBuild(final NodeControl control, final LocalNode node, final String build)
    {
        if (build != null)
        {
            control.requireBuild(node, build);
        }
    }
}
