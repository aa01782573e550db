package io.muster.operations.operate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.progress.WaitNotice;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Adds to the result of an operation the processes that have restarted during it, or no longer reply. The log does not
 * know processes, so the status pages before and after the operation are compared. For an operation that another
 * process has begun, only the times at which the present processes started are known. Any thread may use this class.
 */
final class RestartWatch
{
    /** Beyond it the operation with the lowest id is forgotten. */
    private static final int OPERATIONS_MAX = 256;
    /** The other kinds end at once. */
    private static final Set<String> LASTING = Set.of("promote", "demote", "drain", "replace", "start", "stop",
        "restart", "roll", "snapshot", "backup", "finalize", "drill", "add-shard");

    private final NavigableMap<Long, Comparison> comparisons = new TreeMap<>();
    private final Supplier<Map<String, ProcessRun>> reader;
    private final WaitNotice notice;

    /** @param notice receives a sentence about an operation's restarts, once. */
    RestartWatch(final Supplier<Map<String, ProcessRun>> reader, final WaitNotice notice)
    {
        this.reader = reader;
        this.notice = notice;
    }

    /** Reads the processes, and then begins an operation. @param begin returns its id. */
    long watch(final OperationRequest request, final LongSupplier begin)
    {
        final Map<String, ProcessRun> before =
            LASTING.contains(OperationRequest.word(request.kind()).replace('_', '-')) ? reader.get() : Map.of();
        final long id = begin.getAsLong();
        if (!before.isEmpty())
        {
            comparisonOf(id, before);
        }
        return id;
    }

    /** Returns an operation, with the columns {@code restarted} and {@code down} if it has ended. */
    Operation complete(final Operation operation)
    {
        if (!operation.isActive() && !operation.state().equals("refused") && LASTING.contains(operation.kind()))
        {
            comparisonOf(operation.id(), Map.of()).addTo(operation);
        }
        return operation;
    }

    private synchronized Comparison comparisonOf(final long id, final Map<String, ProcessRun> before)
    {
        final Comparison comparison = comparisons.computeIfAbsent(id, (absent) -> new Comparison(before));
        if (comparisons.size() > OPERATIONS_MAX)
        {
            comparisons.pollFirstEntry();
        }
        return comparison;
    }

    /** The processes before an operation, and when its end was first seen. */
    private final class Comparison
    {
        private final Map<String, ProcessRun> before;
        private Map<String, ProcessRun> after;

        Comparison(final Map<String, ProcessRun> before)
        {
            this.before = before;
        }

        synchronized void addTo(final Operation ended)
        {
            final boolean isFirst = after == null;
            after = isFirst ? reader.get() : after;
            final ObjectNode row = ended.row();
            after.keySet().stream().filter((name) -> hasRestarted(name, ended)).forEach(row.putArray("restarted")::add);
            before.keySet().stream().filter((name) -> !after.containsKey(name)).forEach(row.putArray("down")::add);
            if (isFirst)
            {
                OperationText.restarts(ended).forEach(notice::print);
            }
        }

        private boolean hasRestarted(final String name, final Operation ended)
        {
            final ProcessRun run = after.get(name);
            return before.containsKey(name) ? run.follows(before.get(name)) :
                run.startMs() >= ended.number("beganMs") && run.startMs() <= ended.number("endedMs");
        }
    }
}
