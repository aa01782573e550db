package io.muster.operations.operate.node;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes that a roll restarts. Another console can continue the roll with its text.
 *
 * @param nodes   names of nodes or kinds of nodes, separated by commas.
 * @param build   for the restarted nodes, or null for the same as before.
 * @param previous build of these nodes, for a roll back; null without a new build.
 * @param settle  how long each node must be ready before the next step.
 * @param grace   the longest drain of each node.
 * @param sinceMs nodes that have started later are restarted already.
 */
public record RollPlan(String nodes, String build, String previous, Duration settle, Duration grace, long sinceMs)
{
    /** The operating system reports the start of a process with this error. */
    private static final long START_ERROR_MS = 1_000;

    /**
     * Returns the plan of a roll that begins now. Only its own nodes must have the same build, so that a cluster can be
     * upgraded in parts.
     *
     * @throws CodedException NODE_UNKNOWN, HOST_REFUSED or ROLL_UNFINISHED.
     */
    public static RollPlan of(
        final NodeControl control, final String nodes, final String build, final Duration settle, final Duration grace)
    {
        final RollPlan plan = new RollPlan(nodes, null, null, settle, grace, System.currentTimeMillis());
        if (build == null)
        {
            return plan;
        }
        final List<LocalNode> planned = plan.nodes(control);
        planned.forEach((node) -> control.requireBuild(node, build));
        final List<String> builds = planned.stream().map(control::build).distinct().toList();
        if (builds.size() > 1)
        {
            throw new CodedException(ErrorCode.ROLL_UNFINISHED, "the nodes run " + String.join(", ", builds) +
                "; without an earlier roll, ./muster restart NODE --build NAME makes them equal");
        }
        return new RollPlan(nodes, build, builds.get(0), settle, grace, plan.sinceMs);
    }

    public static RollPlan parse(final String text)
    {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String part : text.split(" "))
        {
            values.put(part.substring(0, part.indexOf('=')), part.substring(part.indexOf('=') + 1));
        }
        return new RollPlan(values.get("nodes"), values.get("build"), values.get("previous"),
            Duration.ofMillis(Long.parseLong(values.get("settleMs"))),
            Duration.ofMillis(Long.parseLong(values.get("graceMs"))), Long.parseLong(values.get("sinceMs")));
    }

    public RollPlan withTimes(final Duration newSettle, final Duration newGrace)
    {
        return new RollPlan(nodes, build, previous, newSettle, newGrace, sinceMs);
    }

    /** Returns the text for {@link #parse}. */
    String text()
    {
        return "nodes=" + nodes + (build == null ? "" : " build=" + build + " previous=" + previous) +
            " settleMs=" + settle.toMillis() + " graceMs=" + grace.toMillis() + " sinceMs=" + sinceMs;
    }

    /**
     * Returns the nodes in the order of their restart: those that are not ready first, and the leader last. The game
     * node stands for a front process.
     */
    public List<LocalNode> nodes(final NodeControl control)
    {
        final LocalCluster cluster = control.cluster();
        final List<LocalNode> found = new ArrayList<>();
        for (final String name : nodes.split(",", -1))
        {
            final List<LocalNode> named = cluster.nodes().stream()
                .filter((node) -> name.equals("all") || node.name().equals(name) ||
                    node.spec().kind().word().equals(name) || control.isFrontNamed(node, name))
                .toList();
            if (named.isEmpty())
            {
                throw ErrorCode.NODE_UNKNOWN.exception(
                    name.isBlank() ? "'" + nodes + "' contains an empty name" : "there is no node " + name);
            }
            named.stream().map((node) -> control.nodesOfProcess(node).get(0)).filter((node) -> !found.contains(node))
                .forEach(found::add);
        }
        final Map<LocalNode, Integer> ranks = new LinkedHashMap<>();
        found.forEach((node) -> ranks.put(node, rank(cluster, node)));
        return found.stream().sorted(Comparator.comparingInt(ranks::get)).toList();
    }

    private static int rank(final LocalCluster cluster, final LocalNode node)
    {
        final boolean isLeader = cluster.status(node).filter(NodeStatus::isLeader).isPresent();
        return 3 * ProcessKind.inRollOrder().indexOf(node.spec().kind()) +
            (isLeader ? 2 : cluster.probe(node, "/readyz") ? 1 : 0);
    }

    /** True if the node was restarted with the requested build since the beginning of the roll. */
    public boolean isDone(final NodeControl control, final LocalNode node)
    {
        return control.startedMs(node) > sinceMs - START_ERROR_MS &&
            (build == null || build.equals(control.build(node)));
    }
}
