package io.muster.failover.history;

import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** Reads every expected user after the end of the load. A read without a reply is repeated. */
final class FinalReads
{
    private static final int AT_ONCE = 64;

    private final ReplicaReader reader;
    private final long position;
    private final Deque<Long> pending;
    private final List<Operation> inFlight = new ArrayList<>();
    private final List<Operation> completed = new ArrayList<>();

    /** @param position that no result may be older than. */
    FinalReads(final ReplicaReader reader, final long position, final Set<Long> users)
    {
        this.reader = reader;
        this.position = position;
        pending = new ArrayDeque<>(users);
    }

    void poll(final long nowNs)
    {
        while (!pending.isEmpty() && inFlight.size() < AT_ONCE)
        {
            final Operation read = new Operation(0, OperationKind.READ_USER, nowNs);
            read.user = pending.remove();
            inFlight.add(read);
            reader.query(read, position, nowNs);
        }
        for (final Iterator<Operation> it = inFlight.iterator(); it.hasNext();)
        {
            final Operation read = it.next();
            if (read.isCompleted)
            {
                it.remove();
                completed.add(read);
            }
            else if (!reader.isWaiting(read))
            {
                it.remove();
                pending.add(read.user);
            }
        }
    }

    /** Number of users still to read. */
    int remaining()
    {
        return pending.size() + inFlight.size();
    }

    List<Operation> completed()
    {
        return completed;
    }
}
