package io.muster.master.metrics;

import io.muster.codecs.OperationKind;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.crash.Crashes;
import io.muster.master.engine.table.Table;
import io.muster.node.status.Counters;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import static io.muster.codecs.OperationKind.NULL_VAL;
import static io.muster.codecs.OperationKind.SBE_UNKNOWN;

/** Copies the use of tables and outboxes, and the running operations, from the engine. Updates allocate nothing. */
public final class EngineMetrics
{
    private final Engine engine;
    private final Runnable[] updates;
    private final AtomicLong handovers;
    private final AtomicLong otherElections;

    public EngineMetrics(final Engine engine, final Counters counters, final TableUse use)
    {
        this.engine = engine;
        handovers = elections(counters, "handover");
        otherElections = elections(counters, "other");
        final List<Runnable> all = new ArrayList<>();
        for (int i = 0; i < engine.tables().count(); i++)
        {
            final Table table = engine.tables().get(i);
            all.addAll(updatesOf(table, counters, use));
            if (table.definition().name().equals(Crashes.TABLE))
            {
                all.add(copy(() -> table.nextId() - 1,
                    counters.sample("muster_master_crashes_total", "crashed instances that game nodes have reported")));
            }
        }
        for (final OperationKind kind : EnumSet.complementOf(EnumSet.of(SBE_UNKNOWN, NULL_VAL)))
        {
            all.add(copy(() -> engine.operations().running(kind), counters.sample("muster_master_operations_running",
                "running operations", "operation", kind.name().toLowerCase(Locale.ROOT))));
        }
        all.add(copy(this::fullestOutboxBytes,
            counters.sample("muster_master_outbox_max_bytes", "unacknowledged events of the node with the most")));
        all.add(copy(() -> engine.settings().inForce().outboxBytesMax(),
            counters.sample("muster_master_outbox_limit_bytes", "limit of each outbox")));
        updates = all.toArray(Runnable[]::new);
    }

    private static AtomicLong elections(final Counters counters, final String cause)
    {
        return counters.sample("muster_master_elections_total", "terms in the log that was applied", "cause", cause);
    }

    private static List<Runnable> updatesOf(final Table table, final Counters counters, final TableUse use)
    {
        final String[] labels = {"table", table.definition().name()};
        final AtomicLong records = counters.sample("muster_master_records", "records of a table", labels);
        final AtomicLong limit = counters.sample("muster_master_records_limit", "limit of a table", labels);
        use.add(table.definition(), records, limit);
        return List.of(
            copy(table.slab()::count, records),
            copy(table.slab()::recordsMax, limit),
            copy(table.slab()::bytes, counters.sample("muster_master_slab_bytes", "memory of records", labels)));
    }

    private static Runnable copy(final LongSupplier from, final AtomicLong to)
    {
        return () -> to.setRelease(from.getAsLong());
    }

    private long fullestOutboxBytes()
    {
        final NodeView nodes = engine.nodes();
        int bytes = 0;
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            bytes = Math.max(bytes, nodes.isTaken(slot) ? nodes.outbox(slot).bytes() : 0);
        }
        return bytes;
    }

    /** Counts a new term. Call this before the engine applies it, which ends the operation that requested it. */
    public void onTerm()
    {
        (engine.leaderChange().operationId() == 0 ? otherElections : handovers).incrementAndGet();
    }

    public void update()
    {
        for (final Runnable update : updates)
        {
            update.run();
        }
    }
}
