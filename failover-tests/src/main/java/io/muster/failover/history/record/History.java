package io.muster.failover.history.record;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All operations in the order of their start, and the state that clients share. */
public final class History
{
    private static final int RECENT_MAX = 4;

    private record KickKey(long instance, long user)
    {
    }

    private final List<Operation> operations = new ArrayList<>();
    private final Map<KickKey, Operation> kicks = new HashMap<>();
    private final Deque<Long> recent = new ArrayDeque<>();
    private final long beginNs;
    private long acknowledged;

    public History(final long beginNs)
    {
        this.beginNs = beginNs;
    }

    public Operation begin(final long client, final OperationKind kind, final long nowNs)
    {
        final Operation operation = new Operation(client, kind, nowNs);
        operations.add(operation);
        return operation;
    }

    /** Starts the removal of a user by its game. */
    public void beginKick(final long instance, final long user, final long nowNs)
    {
        final Operation kick = begin(0, OperationKind.KICK, nowNs);
        kick.instance = instance;
        kick.user = user;
        kicks.put(new KickKey(instance, user), kick);
    }

    /** Returns the removal that took a user's seat. One that no game requested may have started with the history. */
    public Operation takeKick(final long instance, final long user)
    {
        final Operation kick = kicks.remove(new KickKey(instance, user));
        if (kick != null)
        {
            return kick;
        }
        final Operation unrequested = begin(0, OperationKind.KICK, beginNs);
        unrequested.instance = instance;
        unrequested.user = user;
        return unrequested;
    }

    /** Counts an acknowledged operation that changes the state. */
    public void onAcknowledged()
    {
        acknowledged++;
    }

    public long acknowledged()
    {
        return acknowledged;
    }

    /** Offers a new instance to the other clients. */
    public void onCreated(final long instance)
    {
        recent.addLast(instance);
        if (recent.size() > RECENT_MAX)
        {
            recent.removeFirst();
        }
    }

    /** Instances created most recently; some may have ended. */
    public List<Long> recent()
    {
        return List.copyOf(recent);
    }

    public List<Operation> operations()
    {
        return operations;
    }
}
