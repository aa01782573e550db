package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.node.metrics.MetricsText;
import io.muster.operations.operate.Operation;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Counts the operations that end while this process runs, those of commands included. Any thread may use it. */
final class OperationCounts
{
    /** Further ones between two readings are not counted, since each costs a query. */
    private static final int NEW_OPERATIONS_MAX = 1_000;
    private static final List<String> OUTCOMES = List.of("done", "failed", "refused", "cancelled");
    private static final List<String> KINDS =
        EnumSet.complementOf(EnumSet.of(OperationKind.SBE_UNKNOWN, OperationKind.NULL_VAL)).stream()
        .map((kind) -> kind.name().toLowerCase(Locale.ROOT)).toList();

    private final Map<String, Long> counts = new HashMap<>();
    private final Map<String, Long> durationsMs = new HashMap<>();
    private final Set<Long> uncounted = new HashSet<>();
    private long lastId = -1;
    private long lastBeganMs;

    /**
     * Counts what has ended since the last call. Only the monitor's thread calls it.
     *
     * @param listed the active and the latest operations, newest first.
     * @param byId   reads an operation that is not in the list.
     */
    void onReading(final List<ObjectNode> listed, final LongFunction<Optional<ObjectNode>> byId)
    {
        final Map<Long, ObjectNode> rows = new HashMap<>();
        listed.forEach((row) -> rows.put(row.path("id").asLong(), row));
        final long newestId = listed.isEmpty() ? 0 : listed.get(0).path("id").asLong();
        final long beganMs = listed.isEmpty() ? 0 : listed.get(0).path("beganMs").asLong();
        // A cluster that was restored from a backup uses ids again. A replica that is behind has nothing newer.
        if (lastId < 0 || newestId < lastId && beganMs > lastBeganMs)
        {
            uncounted.clear();
            listed.stream().map(Operation::new).filter(Operation::isActive).forEach((it) -> uncounted.add(it.id()));
            lastId = newestId;
        }
        LongStream.rangeClosed(Math.max(lastId, newestId - NEW_OPERATIONS_MAX) + 1, newestId).forEach(uncounted::add);
        lastId = Math.max(lastId, newestId);
        lastBeganMs = Math.max(lastBeganMs, beganMs);
        uncounted.removeIf((id) -> id <= newestId && Optional.ofNullable(rows.get(id)).or(() -> byId.apply(id))
            .map(Operation::new).map(this::count).orElse(true));
    }

    /** Returns false if the operation has not ended yet. */
    private synchronized boolean count(final Operation operation)
    {
        if (operation.isActive())
        {
            return false;
        }
        // A record has one word of the name that the metrics of the masters use, such as close for close_instance.
        final String kind = KINDS.stream().filter((name) -> List.of(name.split("_")).contains(operation.kind()))
            .findFirst().orElse("");
        counts.merge(kind + operation.state(), 1L, Long::sum);
        durationsMs.merge(kind, operation.number("endedMs") - operation.number("beganMs"), Long::sum);
        return true;
    }

    /** Adds all series from the start, since Prometheus sees no increase in the first sample of one. */
    synchronized void writeTo(final MetricsText text)
    {
        for (final String kind : KINDS)
        {
            OUTCOMES.forEach((outcome) -> text.metric("muster_operations_total", "operations that have ended")
                .add(counts.getOrDefault(kind + outcome, 0L), "operation", kind, "outcome", outcome));
            text.metric("muster_operation_seconds_total", "duration of the operations that have ended")
                .add(durationsMs.getOrDefault(kind, 0L) / 1e3, "operation", kind);
        }
    }
}
