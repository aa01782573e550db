package io.muster.failover.history.check;

import io.muster.failover.history.record.Operation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The operations that report the loss of the game node. All of its instances end at that log position. */
public final class NodeLosses
{
    private final List<Operation> reports;

    public NodeLosses(final List<Operation> history)
    {
        reports = history.stream().filter(Operation::isNodeLost)
            .sorted(Comparator.comparingLong((it) -> it.position)).toList();
    }

    /** Returns the first report after a log position. */
    public Optional<Operation> firstAfter(final long position)
    {
        return reports.stream().filter((it) -> it.position > position).findFirst();
    }
}
