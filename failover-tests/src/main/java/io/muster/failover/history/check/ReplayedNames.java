package io.muster.failover.history.check;

import io.muster.failover.history.record.Operation;
import io.muster.failover.history.record.OperationKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The owner of each name, in log order. */
final class ReplayedNames
{
    private record NameOwner(long client, long user, String name)
    {
    }

    private final Map<String, NameOwner> byName = new HashMap<>();
    private final Map<Long, NameOwner> byUser = new HashMap<>();
    private final Map<Long, String> namesByUser = new HashMap<>();
    private final Map<String, List<Operation>> unansweredEnters = new HashMap<>();
    private final Map<Long, Operation> unansweredLeaves = new HashMap<>();

    ReplayedNames(final List<Operation> history)
    {
        for (final Operation operation : history)
        {
            if (!operation.isCompleted && operation.kind == OperationKind.ENTER)
            {
                unansweredEnters.computeIfAbsent(operation.name, (name) -> new ArrayList<>()).add(operation);
            }
            else if (!operation.isCompleted && operation.kind == OperationKind.LOG_OUT)
            {
                unansweredLeaves.put(operation.user, operation);
            }
        }
    }

    /** Describes why a login should have been refused, or null. */
    String enter(final Operation operation)
    {
        final String previous = namesByUser.putIfAbsent(operation.user, operation.name);
        final NameOwner owner = byName.get(operation.name);
        if (previous != null && !previous.equals(operation.name))
        {
            return "this user is " + previous;
        }
        if (owner != null && owner.client != operation.client && !mayHaveLeft(owner.user))
        {
            return "the name belongs to " + owner;
        }
        if (owner != null)
        {
            byUser.remove(owner.user);
        }
        final NameOwner now = new NameOwner(operation.client, operation.user, operation.name);
        byName.put(operation.name, now);
        byUser.put(operation.user, now);
        return null;
    }

    /** Describes why the name cannot have been taken, or null. */
    String findTaken(final Operation operation)
    {
        final NameOwner owner = byName.get(operation.name);
        final boolean isTaken = owner != null && owner.client != operation.client;
        final boolean mayBeTaken = unansweredEnters.getOrDefault(operation.name, List.of()).stream()
            .anyMatch((it) -> it.client != operation.client && it.invokedNs < operation.returnedNs);
        return isTaken || mayBeTaken ? null : "no user has the name";
    }

    /** Describes why a logout is impossible, or null. */
    String leave(final Operation operation)
    {
        final NameOwner owner = byUser.remove(operation.user);
        if (owner == null)
        {
            return "there is no such user";
        }
        byName.remove(owner.name, owner);
        return null;
    }

    boolean isPresent(final long user)
    {
        return byUser.containsKey(user);
    }

    /** True if the user may have logged out without a reply. */
    boolean mayHaveLeft(final long user)
    {
        return unansweredLeaves.containsKey(user);
    }
}
