package io.muster.game.store;

import io.muster.codecs.WriteResult;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the spool's thread. */
final class StoreCounters
{
    final AtomicCounter bytes;
    final AtomicCounter limitBytes;
    final AtomicCounter writes;
    final AtomicCounter oldestMs;
    final AtomicCounter parkedOwners;
    final AtomicCounter level;
    final AtomicCounter diskFailing;
    final AtomicCounter syncs;
    final AtomicCounter skipped;
    final AtomicCounter repeats;
    final AtomicCounter loads;
    final AtomicCounter loadsFailed;

    private final AtomicCounter stored;
    private final AtomicCounter fenced;
    private final AtomicCounter refused;

    StoreCounters(final Counters counters)
    {
        bytes = counters.counter("spool_bytes", "size of the writes that wait for the store");
        limitBytes = counters.counter("spool_limit_bytes", "game.spoolMax");
        writes = counters.counter("spool_writes", "writes that wait for the store");
        oldestMs = counters.counter("spool_oldest_ms", "age of the oldest waiting write, without parked owners");
        parkedOwners = counters.counter("spool_parked_owners", "owners whose writes wait for an operator");
        level = counters.counter("spool_level", "0 normal, 1 degraded, 2 no new instances, 3 no joins, 4 paused");
        diskFailing = counters.counter("spool_disk_failing", "1 while the spool cannot be written");
        syncs = counters.counter("spool_syncs_total", "groups of records that were synced to the disk");
        skipped = counters.counter("spool_skipped_total", "writes that an operator has dropped");
        repeats = counters.counter("spool_repeats_total", "requests to world nodes that were sent again");
        loads = counters.counter("account_loads_total", "accounts that were loaded for a join");
        loadsFailed = counters.counter("account_loads_failed_total", "loads that ended without the account");
        stored = counters.counter("spool_stored_total", "writes and releases that the store has confirmed");
        fenced = counters.counter("spool_fenced_total", "writes that came after a later seat had loaded");
        refused = counters.counter("spool_refused_total", "writes that ended with a conflict or a refusal");
    }

    void count(final WriteResult result)
    {
        switch (result)
        {
            case STORED, DUPLICATE -> stored.incrementRelease();
            case FENCED -> fenced.incrementRelease();
            default -> refused.incrementRelease();
        }
    }
}
