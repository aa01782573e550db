package io.muster.failover.history.check;

import io.muster.failover.history.record.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The state of one instance in a replay. */
final class ReplayedInstance
{
    /** User ids by seat. */
    final Map<Integer, Long> users = new TreeMap<>();
    /** Operations that took a seat, or may have. */
    final List<Operation> takes = new ArrayList<>();
    boolean isMade;
    boolean hasEnded;
    int seatsMax;
    /** Log position of the first taken seat. */
    long createdPosition = Long.MAX_VALUE;
    /** Log position at which its game node was reported down; lower than all positions if it was not. */
    long lostPosition = Long.MIN_VALUE;

    /**
     * Number of seats that may have been reserved at the position of an operation, besides those that were granted:
     * operations that were completed later, or never, may have had a reservation by then.
     */
    int reservedMax(final Operation at)
    {
        return (int)takes.stream()
            .filter((it) -> it.invokedNs < at.returnedNs && (!it.isCompleted || it.position > at.position))
            .count();
    }

    @Override
    public String toString()
    {
        return users.size() + " of " + seatsMax + " seats: " + users + (hasEnded ? ", ended" : "");
    }
}
