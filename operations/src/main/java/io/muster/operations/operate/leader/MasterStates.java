package io.muster.operations.operate.leader;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The state of all masters, read at one moment. The table and the checks use the same values. */
public final class MasterStates
{
    private static final long KIB = 1_024;
    private static final String ROW = "%-10s %-9s %6s %12s  %s%n";

    private final List<MasterState> masters;

    MasterStates(final List<MasterState> masters)
    {
        this.masters = masters;
    }

    /** Reads all pages at once, so that a silent master does not make the others' values old. */
    public static MasterStates read(final LocalCluster cluster)
    {
        return new MasterStates(cluster.nodes(ProcessKind.MASTER).parallelStream()
            .map((node) -> new MasterState(node.name(), cluster.status(node).orElse(null), cluster.isHealthy(node)))
            .toList());
    }

    List<MasterState> all()
    {
        return masters;
    }

    /** Returns a master by its name, such as {@code master-2}. @throws CodedException MASTER_UNKNOWN. */
    MasterState named(final String name)
    {
        return masters.stream().filter((master) -> master.name().equals(name)).findFirst().orElseThrow(() ->
            new CodedException(ErrorCode.MASTER_UNKNOWN, "there is no " + name + "; there are " +
                masters.stream().map(MasterState::name).collect(Collectors.joining(", "))));
    }

    /**
     * Returns the leader. An isolated master may still claim to lead an earlier term.
     *
     * @throws CodedException NOBODY_LEADS.
     */
    public MasterState leader()
    {
        return masters.stream().filter(MasterState::isLeader)
            .max(Comparator.comparingLong((master) -> master.statusOrNull().term()))
            .orElseThrow(() -> new CodedException(ErrorCode.NOBODY_LEADS, "no master leads at the moment"));
    }

    /** Returns the follower with the longest log. */
    MasterState bestFollower()
    {
        return masters.stream().filter((master) -> !master.isLeader())
            .max(Comparator.comparingLong(MasterState::position)).orElseThrow();
    }

    /** Returns the term of the leader. */
    public long term()
    {
        return leader().statusOrNull().term();
    }

    /** Returns the number of bytes of the log that a master has not stored and applied yet. */
    long behindBytes(final MasterState master)
    {
        return Math.max(0, leader().number(NodeStatus.POSITION) - master.position());
    }

    /** Prints one line for each master. */
    public void print(final PrintWriter out)
    {
        out.printf(Locale.ROOT, ROW, "master", "role", "term", "behind", "state");
        for (final MasterState master : masters)
        {
            final boolean isUp = master.statusOrNull() != null;
            out.printf(Locale.ROOT, ROW, master.name(), isUp ? master.statusOrNull().text(NodeStatus.ROLE) : "-",
                isUp ? master.statusOrNull().term() : "-", isUp ? size(behindBytes(master)) : "-",
                isUp ? master.isInService() ? "in service" : "not in service" : "no reply");
        }
    }

    static String size(final long bytes)
    {
        return bytes < KIB * KIB ? (bytes + KIB - 1) / KIB + " KiB" : bytes / (KIB * KIB) + " MiB";
    }
}
