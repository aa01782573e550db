package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.node.error.CodedException;
import io.muster.node.time.SettledClock;
import io.muster.world.sql.DatabaseException;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that opens a shard and is the only one to probe it during an outage. While the shard is up, it follows the
 * changes that other nodes make to slots and shards, finishes the move of a dead mover, and deletes expired rows.
 */
final class ShardKeeper implements Runnable
{
    private static final long RETRY_MS_MIN = 50;
    private static final long RETRY_MS_MAX = 1_000;
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    /** One slot in this many periods, so a node visits all slots twice a day. */
    private static final int PURGE_PERIODS = 10;
    /** The property is for a test, which cannot wait for half a day. */
    private static final int PURGED_SLOTS = Boolean.getBoolean("muster.purgesAllSlots") ? SlotTable.SLOTS : 1;

    private final DatabaseStore store;
    private final Shard shard;
    private final SettledClock purgeClock;

    private long revision = -1;
    private long revisionSinceNs;
    private boolean hasLeavingSlots;
    private int periods = ThreadLocalRandom.current().nextInt(SlotTable.SLOTS) * PURGE_PERIODS;

    ShardKeeper(final DatabaseStore store, final Shard shard)
    {
        this.store = store;
        this.shard = shard;
        purgeClock = new SettledClock(store.clock);
    }

    /**
     * A database with a full disk may accept the probe and fail the next write. So the pause before a probe keeps
     * growing until a write has succeeded, or the shard has been up for a whole period.
     */
    @Override
    public void run()
    {
        long retryMs = 0;
        while (!isClosed())
        {
            if (attempt())
            {
                store.updateGauge();
                LockSupport.parkNanos(PERIOD_NS);
                retryMs = shard.availability() == Shard.Availability.UP || shard.hasWritten() ? 0 : retryMs;
            }
            if (shard.availability() == Shard.Availability.AWAY)
            {
                store.updateGauge();
                pause(ThreadLocalRandom.current().nextLong(retryMs / 2, retryMs + 1));
                retryMs = Math.min(RETRY_MS_MAX, Math.max(RETRY_MS_MIN, 2 * retryMs));
            }
        }
    }

    /** Only closing the shard shortens the pause. */
    private void pause(final long ms)
    {
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        while (untilNs - System.nanoTime() > 0 && !isClosed())
        {
            LockSupport.parkNanos(untilNs - System.nanoTime());
        }
    }

    private boolean isClosed()
    {
        return shard.availability() == Shard.Availability.CLOSED;
    }

    /** Only the first shard can end the node. A further one that this node cannot use must not stop the others. */
    private boolean attempt()
    {
        try
        {
            final long id = shard.availability() == Shard.Availability.UP ? 0 : shard.backend.open();
            if (shard.backend instanceof SqlBackend backend)
            {
                follow(backend);
            }
            shard.backend.check();
            shard.endPartialOutage();
            periods++;
            for (int i = 0; periods % PURGE_PERIODS == 0 && i < PURGED_SLOTS; i++)
            {
                shard.backend.purge(periods / PURGE_PERIODS + i & SlotTable.SLOTS - 1, purgeClock.time());
            }
            if (id != 0)
            {
                shard.onUp();
                store.onOpened(shard, id);
            }
            return true;
        }
        catch (final RuntimeException ex)
        {
            if (shard.number == 0 && !(ex instanceof DatabaseException) && !isClosed())
            {
                store.onFatal(ex);
                shard.stop();
            }
            shard.onAway(String.valueOf(ex.getMessage()));
            return false;
        }
    }

    private void follow(final SqlBackend backend)
    {
        final long present = backend.database.read(backend::revision);
        if (present != revision)
        {
            if (shard.number == 0)
            {
                store.readShardList();
            }
            hasLeavingSlots = store.mover.readSlots(backend).stream().anyMatch(SlotRow::isLeaving);
            revision = present;
            revisionSinceNs = System.nanoTime();
        }
        else if (hasLeavingSlots && System.nanoTime() - revisionSinceNs >= PERIOD_NS / 2)
        {
            finishMove(backend);
        }
    }

    private void finishMove(final SqlBackend backend)
    {
        try
        {
            store.mover.finishLeaving(backend);
        }
        catch (final DatabaseException | CodedException ignored)
        {
            // The target may be away, which its own keeper reports. The next period tries again.
        }
    }
}
