package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.SlotTable;
import io.muster.node.time.RunClock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Takes each operation from its lane to the shard of its slot, and completes it. Any thread may call it. */
final class Router implements AutoCloseable
{
    private static final long PAUSE_MS = 10;
    /** Time after which an operation whose slot is moving fails as in an outage. */
    private static final long PAUSED_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    final Lanes lanes = new Lanes();

    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor((task) -> Shard.daemon("store-timer", task));
    private final ShardMap shards;

    Router(final ShardMap shards)
    {
        this.shards = shards;
    }

    <T> CompletableFuture<T> submit(final Operation<T> operation)
    {
        operation.queuedNs = RunClock.INSTANCE.nanoTime();
        final Lanes.Admission admission = lanes.add(operation);
        if (admission == Lanes.Admission.FIRST)
        {
            dispatch(operation);
        }
        else if (admission == Lanes.Admission.FULL)
        {
            operation.fail(RefusalCode.STORE_AWAY);
        }
        return operation.future.copy();
    }

    private void dispatch(final Operation<?> operation)
    {
        final Shard shard = shards.of(SlotTable.slotOf(operation.owner));
        if (shard == null)
        {
            shards.get(0).wakeKeeper();
        }
        if (shard == null || shard.availability() == Shard.Availability.OPENING)
        {
            pause(operation);
        }
        else
        {
            shard.offer(operation);
        }
    }

    private void pause(final Operation<?> operation)
    {
        if (RunClock.INSTANCE.nanoTime() - operation.queuedNs > PAUSED_NS_MAX)
        {
            onAway(operation);
            return;
        }
        try
        {
            timer.schedule(() -> dispatch(operation), PAUSE_MS, TimeUnit.MILLISECONDS);
        }
        catch (final RejectedExecutionException closed)
        {
            onAway(operation);
        }
    }

    /** Follows a slot that has left a shard, or waits for a slot that has not arrived there yet. */
    void onOtherShard(final Operation<?> operation, final int shard)
    {
        if (operation.otherShard > shard)
        {
            shards.learn(SlotTable.slotOf(operation.owner), operation.otherShard);
            dispatch(operation);
        }
        else
        {
            pause(operation);
        }
    }

    /** The operation leaves its lane first, so that a callback that repeats it does not get the same result again. */
    void onDone(final Operation<?> operation, final boolean isRejected)
    {
        final Operation<?> next = lanes.advance(operation.owner);
        if (isRejected)
        {
            operation.fail(RefusalCode.STORE_REJECTED);
        }
        else
        {
            operation.complete();
        }
        if (next != null)
        {
            dispatch(next);
        }
    }

    /** Fails the whole lane, since a later write must not overtake one that may not be stored. */
    void onAway(final Operation<?> operation)
    {
        lanes.clear(operation.owner).forEach((it) -> it.fail(RefusalCode.STORE_AWAY));
    }

    /** The timer still runs the paused operations once, which then fail. */
    @Override
    public void close()
    {
        timer.shutdown();
    }
}
