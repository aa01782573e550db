package io.muster.game.instance;

import io.muster.game.AttributeSchema;
import io.muster.game.GameType;
import io.muster.game.progress.SlowestInstances;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.version.LoadedVersion;
import org.agrona.concurrent.NanoClock;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A timing wheel for the ticks of all instances of one game type. Each instance ticks once per round, in a fixed slot.
 * Instances are spread over the slots, so that few are due at the same time. A few instances with short ticks share a
 * slot, since each slot in use wakes a thread in this node and in every session node.
 * <pre>
 *   round 7:  │slot 0│slot 1│slot 2│ ... │slot 255│  one tick interval
 *                        ▲ due now: its instances tick, then the next slot waits for its moment
 * </pre>
 * A worker that is late by a whole interval skips rounds and counts the skipped ticks, instead of falling further
 * behind.
 */
public final class TickWheel
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int PHASES = 1_000;
    private static final int SLOTS = 256;
    private static final int SLOT_BITS = 8;
    private static final int SLOT_ROOM = 8;

    /** Instances that share a slot while other slots are empty: half of all, within these limits. */
    private static final int GROUP_MIN = 4;
    private static final int GROUP_MAX = 8;

    /** The time that the ticks of such a group may take together. */
    private static final long GROUP_NS_MAX = 1_000_000;

    /**
     * The same for a worker that may borrow sockets. Each instance reads just before its own tick and writes just after
     * it, so its players do not wait for the rest of the group.
     */
    private static final int BORROWING_GROUP = 16;
    private static final long BORROWING_GROUP_NS_MAX = 6_000_000;

    /** Ticks over which their mean duration is smoothed. */
    private static final int MEAN_TICKS = 256;

    public final LoadedVersion version;

    /** The instances that are loading or following, and may be added later. */
    public int reserved;

    private final GameType type;
    private final AttributeSchema schema;
    private final long slotsPerSecond;
    private final long startNs;
    private final Instance[][] slots = new Instance[SLOTS][SLOT_ROOM];
    private final int[] counts = new int[SLOTS];
    private final NanoClock clock;
    private final InstanceCounters counters;
    private final AtomicLong instancesOfType;
    private final WorkerProgress progress;
    private int count;
    private long position;
    private long nextDueNs;
    private long lateNs;
    private long meanTickNs;

    /**
     * @param phase    of the ticks, in thousandths of their interval.
     * @param clock    also measures the duration of ticks.
     * @param progress records which instance is being called.
     */
    TickWheel(
        final int phase,
        final LoadedVersion version,
        final GameType type,
        final NanoClock clock,
        final InstanceCounters counters,
        final WorkerProgress progress)
    {
        this.version = version;
        this.type = type;
        schema = new AttributeSchema(type);
        this.clock = clock;
        this.counters = counters;
        this.progress = progress;
        instancesOfType = counters.instancesOf(type.name());
        slotsPerSecond = (long)type.ticksPerSecond() * SLOTS;
        // Each worker has a phase of its own. Otherwise the outputs of all would wait for each other at the sockets.
        final long nowNs = clock.nanoTime();
        startNs = nowNs - Math.floorMod(nowNs, SECOND_NS) - phase % PHASES * SECOND_NS / PHASES / type.ticksPerSecond();
        skipEmptySlots(nowNs);
    }

    public GameType type()
    {
        return type;
    }

    /** Returns the attributes and tags of the game type. */
    public AttributeSchema schema()
    {
        return schema;
    }

    boolean isUnused()
    {
        return count == 0 && reserved == 0;
    }

    /** Adds an instance. Its next tick is due within one interval. @param mayBorrow true if sockets may be lent. */
    void add(final Instance instance, final boolean mayBorrow)
    {
        skipEmptySlots(clock.nanoTime());
        final int slot = slotForNew(mayBorrow);

        if (counts[slot] == slots[slot].length)
        {
            slots[slot] = Arrays.copyOf(slots[slot], counts[slot] * 2);
        }
        version.use();
        instance.wheel = this;
        instance.wheelSlot = slot;
        instance.wheelIndex = counts[slot];
        instance.wheelRound = roundOf(position) + (slot >= slotOf(position) ? 0 : 1) - instance.runner.stage().tick();
        slots[slot][counts[slot]++] = instance;
        count++;
        instancesOfType.incrementAndGet();
    }

    /** Returns the first slot whose group is not full, or else the slot with the fewest instances. */
    private int slotForNew(final boolean mayBorrow)
    {
        final int wanted = mayBorrow ? BORROWING_GROUP : Math.max(GROUP_MIN, Math.min(GROUP_MAX, count / 2));
        final long groupNsMax = mayBorrow ? BORROWING_GROUP_NS_MAX : GROUP_NS_MAX;
        final long group = Math.max(1, Math.min(wanted, groupNsMax / Math.max(1, meanTickNs)));
        int slot = 0;
        for (int i = 1; i < SLOTS && counts[slot] >= group; i++)
        {
            // In the order 128, 64, 192, 32 ... so that a few groups are far apart.
            final int candidate = Integer.reverse(i) >>> Integer.SIZE - SLOT_BITS;
            slot = counts[candidate] < counts[slot] ? candidate : slot;
        }
        return slot;
    }

    public void remove(final Instance instance)
    {
        final Instance[] slot = slots[instance.wheelSlot];
        final int last = --counts[instance.wheelSlot];
        slot[instance.wheelIndex] = slot[last];
        slot[instance.wheelIndex].wheelIndex = instance.wheelIndex;
        slot[last] = null;
        count--;
        instancesOfType.decrementAndGet();
    }

    /**
     * Runs the instances of the next slot that is due and not empty. One call runs at most one such slot, so that the
     * worker polls its players in between.
     *
     * @param clearedNs the time up to which slots count as due.
     * @return the number of instances; {@link #lateNs} returns how late they were.
     */
    public int tickDueSlot(final long nowNs, final long clearedNs, final InstanceRegistry instances)
    {
        if (clearedNs - nextDueNs < 0)
        {
            return 0;
        }

        final long duePosition = skipEmptySlots(clearedNs);
        if (position > duePosition)
        {
            return 0;
        }

        final long rounds = (duePosition - position) / SLOTS;
        if (rounds > 0)
        {
            counters.ticksSkipped.getAndAdd(rounds * count);
            position += rounds * SLOTS;
        }
        lateNs = nowNs - dueNs(position);
        final int ticked = tickSlot(slotOf(position), nowNs, instances);
        nextDueNs = dueNs(++position);
        return ticked;
    }

    /** Returns the time until an instance is due, or {@link Long#MAX_VALUE} without instances. */
    public long untilNextTickNs(final long nowNs)
    {
        return count == 0 ? Long.MAX_VALUE : dueNs(nextUsed()) - nowNs;
    }

    /** Returns the delay of the last slot. */
    public long lateNs()
    {
        return lateNs;
    }

    /** Collects the slowest instances of a measuring window, and starts the next window. */
    public void endWindow(final SlowestInstances slowest)
    {
        for (int slot = 0; slot < SLOTS; slot++)
        {
            for (int i = 0; i < counts[slot]; i++)
            {
                final Instance instance = slots[slot][i];
                slowest.offer(instance.id(), type.name(), instance.tickTimes);
                instance.tickTimes.reset();
            }
        }
    }

    /** Passes the empty slots through which the worker has slept. Returns the position of the last slot that is due. */
    private long skipEmptySlots(final long nowNs)
    {
        final long passedNs = nowNs - startNs;
        long duePosition = passedNs / SECOND_NS * slotsPerSecond + passedNs % SECOND_NS * slotsPerSecond / SECOND_NS;
        duePosition -= nowNs - dueNs(duePosition) < 0 ? 1 : 0;
        position = Math.max(position, count == 0 ? duePosition + 1 : Math.min(duePosition + 1, nextUsed()));
        nextDueNs = dueNs(position);
        return duePosition;
    }

    /** Returns the position of the next slot with an instance, which must exist. */
    private long nextUsed()
    {
        long next = position;
        while (counts[slotOf(next)] == 0)
        {
            next++;
        }
        return next;
    }

    /**
     * Computes from the start, not from the previous slot: the time between slots is not a whole number of nanoseconds.
     */
    private long dueNs(final long slotPosition)
    {
        final long slots = slotPosition + 1;
        return startNs + slots / slotsPerSecond * SECOND_NS + slots % slotsPerSecond * SECOND_NS / slotsPerSecond;
    }

    /** Runs from the last to the first: a removed instance is replaced by one that has already ticked. */
    private int tickSlot(final int slot, final long nowNs, final InstanceRegistry instances)
    {
        final Instance[] due = slots[slot];
        final int ticked = counts[slot];
        long startedNs = clock.nanoTime();
        for (int i = ticked - 1; i >= 0; i--)
        {
            final Instance instance = due[i];
            progress.startCall(instance.id());
            instances.sockets.readBeforeTick(instance, nowNs);
            if (!instance.isClosed())
            {
                instance.tick(roundOf(position) - instance.wheelRound + 1, nowNs);
            }
            final long endedNs = clock.nanoTime();
            instance.tickTimes.record(endedNs - startedNs);
            counters.tickDurations.record(endedNs - startedNs, 1);
            meanTickNs += (endedNs - startedNs - meanTickNs) / MEAN_TICKS;
            startedNs = endedNs;
            if (instance.isClosed())
            {
                instances.remove(instance);
            }
        }
        counters.ticks.getAndAdd(ticked);
        return ticked;
    }

    private static int slotOf(final long position)
    {
        return (int)position & SLOTS - 1;
    }

    private static long roundOf(final long position)
    {
        return position >>> SLOT_BITS;
    }
}
