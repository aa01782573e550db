package io.muster.master.engine.operation;

import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;

/** Counts the users that a drain moves to other session nodes, and measures for how long each was not connected. */
public final class MovedUsers implements Feature
{
    private final NodeDirectory nodes;
    private final UserDirectory users;
    private final OperationDirectory operations;
    private final LogClock clock;

    public MovedUsers(final Directories directories, final OperationDirectory operations, final LogClock clock)
    {
        nodes = directories.nodes();
        users = directories.users();
        this.operations = operations;
        this.clock = clock;
    }

    @Override
    public void onUserDetached(final int user)
    {
        final Node node = nodes.byId(users.nodeId(user));
        if (node.isDraining() && operations.find(node.drainId()) != Slab.NONE)
        {
            users.table().slab().put(user, UserFields.MOVED_BY, node.drainId());
            add(node.drainId(), OperationDirectory.AWAY, 1);
        }
    }

    @Override
    public void onUserAttached(final int user, final Node to)
    {
        final long movedBy = movedBy(user);
        if (movedBy != 0 && movedBy == to.drainId())
        {
            takeBack(user, movedBy); // The node had only lost its link, and has yet to move the user.
        }
        else if (movedBy != 0)
        {
            takeBack(user, movedBy);
            add(movedBy, OperationDirectory.MOVED, 1);
            final int operation = operations.find(movedBy);
            if (operation != Slab.NONE)
            {
                final Slab slab = operations.slab();
                slab.put(operation, OperationDirectory.LONGEST_AWAY_MS, Math.max(
                    slab.get(operation, OperationDirectory.LONGEST_AWAY_MS), clock.nowMs() - users.detachedMs(user)));
            }
        }
        else if (!users.isDetached(user) && users.nodeId(user) != to.nodeId())
        {
            final Node from = nodes.byId(users.nodeId(user));
            add(from.isDraining() ? from.drainId() : 0, OperationDirectory.MOVED, 1);
        }
    }

    @Override
    public void onUserLapsed(final int user)
    {
        onUserRemoved(user); // A drain does not wait for the grace time of a game.
    }

    @Override
    public void onUserRemoved(final int user)
    {
        final long movedBy = movedBy(user);
        if (movedBy != 0)
        {
            takeBack(user, movedBy);
            add(movedBy, OperationDirectory.LOST, 1);
        }
    }

    private long movedBy(final int user)
    {
        return users.table().slab().get(user, UserFields.MOVED_BY);
    }

    private void takeBack(final int user, final long movedBy)
    {
        users.table().slab().put(user, UserFields.MOVED_BY, 0);
        add(movedBy, OperationDirectory.AWAY, -1);
    }

    /** The record may have been replaced by those of 10,000 later operations. */
    private void add(final long operationId, final Field counter, final int change)
    {
        final int operation = operationId == 0 ? Slab.NONE : operations.find(operationId);
        if (operation != Slab.NONE)
        {
            final Slab slab = operations.slab();
            slab.put(operation, counter, slab.get(operation, counter) + change);
        }
    }
}
