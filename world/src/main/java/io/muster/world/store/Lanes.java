package io.muster.world.store;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** The unfinished operations of each owner in their order. Only the first one of a lane is ever at a shard. */
final class Lanes
{
    /** Operations of all owners. Beyond this limit or the next two, a call fails at once as in an outage. */
    static final int OPERATIONS_MAX = 16_384;
    static final int LANE_OPERATIONS_MAX = 1_024;
    static final long BYTES_MAX = 32 << 20;

    private final Map<Long, Deque<Operation<?>>> lanes = new HashMap<>();

    private int operations;
    private long bytes;
    private long overflows;

    /** The result of adding an operation. */
    enum Admission
    {
        /** The caller must dispatch the operation. */
        FIRST,
        /** The operation waits for an earlier one, or shares its result. */
        BEHIND,
        /** The caller must fail the operation. */
        FULL
    }

    synchronized Admission add(final Operation<?> operation)
    {
        final Deque<Operation<?>> lane = lanes.getOrDefault(operation.owner, new ArrayDeque<>(2));
        for (final Operation<?> earlier : lane)
        {
            if (operation.repeats(earlier, earlier == lane.peekLast() && !earlier.isStarted))
            {
                operation.shareResultOf(earlier);
                return Admission.BEHIND;
            }
        }
        if (operations == OPERATIONS_MAX || lane.size() == LANE_OPERATIONS_MAX || bytes + operation.bytes() > BYTES_MAX)
        {
            overflows++;
            return Admission.FULL;
        }
        lane.add(operation);
        lanes.put(operation.owner, lane);
        operations++;
        bytes += operation.bytes();
        return lane.size() == 1 ? Admission.FIRST : Admission.BEHIND;
    }

    /** Removes the first operation of a lane. @return the next one, which the caller must dispatch, or null. */
    synchronized Operation<?> advance(final long owner)
    {
        final Deque<Operation<?>> lane = lanes.get(owner);
        operations--;
        bytes -= lane.remove().bytes();
        if (lane.isEmpty())
        {
            lanes.remove(owner);
        }
        return lane.peek();
    }

    /** Removes a whole lane. @return its operations, which the caller must fail. */
    synchronized Collection<Operation<?>> clear(final long owner)
    {
        final Deque<Operation<?>> lane = lanes.remove(owner);
        operations -= lane.size();
        lane.forEach((operation) -> bytes -= operation.bytes());
        return lane;
    }

    synchronized int operations()
    {
        return operations;
    }

    synchronized long overflows()
    {
        return overflows;
    }
}
