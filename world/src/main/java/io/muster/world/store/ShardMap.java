package io.muster.world.store;

import io.muster.codecs.world.SlotTable;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * A node's knowledge of the shards and of the shard of each slot. It is only a hint, since each transaction checks the
 * slot's row. A slot only ever moves to a shard with a higher number, so the highest known number is the latest.
 */
final class ShardMap
{
    private final List<Shard> shards = new CopyOnWriteArrayList<>();
    private final AtomicIntegerArray slots = new AtomicIntegerArray(SlotTable.SLOTS);

    /**
     * Returns the shard that each slot should be in. Each further shard takes an equal part from each earlier one, so
     * no slot moves between the earlier ones.
     */
    static int[] planOf(final int shardCount)
    {
        final int[] plan = new int[SlotTable.SLOTS];
        for (int added = 1; added < shardCount; added++)
        {
            int seen = 0;
            for (final int slot : IntStream.range(0, plan.length).boxed()
                .sorted(Comparator.comparingInt((it) -> plan[it])).toList())
            {
                plan[slot] = ++seen % (added + 1) == 0 ? added : plan[slot];
            }
        }
        return plan;
    }

    void add(final Shard shard)
    {
        shards.add(shard);
    }

    List<Shard> all()
    {
        return shards;
    }

    Shard get(final int number)
    {
        return shards.get(number);
    }

    /** Returns the shard of a slot, or null if the list of shards has to be read again first. */
    Shard of(final int slot)
    {
        final int number = slots.get(slot);
        return number < shards.size() ? shards.get(number) : null;
    }

    void learn(final int slot, final int shard)
    {
        slots.accumulateAndGet(slot, shard, Math::max);
    }

    int slotsOf(final int shard)
    {
        return (int)IntStream.range(0, SlotTable.SLOTS).filter((slot) -> slots.get(slot) == shard).count();
    }

    int slotsToMove()
    {
        final int[] plan = planOf(shards.size());
        return (int)IntStream.range(0, SlotTable.SLOTS).filter((slot) -> slots.get(slot) < plan[slot]).count();
    }
}
