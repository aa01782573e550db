package io.muster.master.engine.friend;

import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.SeatFeature;

/**
 * A ring of the latest accounts whose presence may have changed, each with the log position of the change.
 * <p>
 * The ring is not replicated state. A replica begins it at the first query, so a cluster without friends has no cost.
 * All replicas record the same changes at a position, so a reader can continue with any of them.
 */
public final class PresenceChanges implements SeatFeature
{
    /** A reader that is further behind reads the presence of all of its accounts again. */
    static final int CHANGES_MAX = 16_384;

    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final OutboxWriter outboxes;

    private long[] positions;
    private long[] accountIds;
    private long count;
    /** Changes up to this position may be missing. */
    private long forgottenPosition;

    public PresenceChanges(final Directories directories, final Events events)
    {
        users = directories.users();
        instances = directories.instances();
        outboxes = events.outboxes();
    }

    /** Records the changes after a position, unless the ring exists already. */
    void begin(final long position)
    {
        if (positions == null)
        {
            positions = new long[CHANGES_MAX];
            accountIds = new long[CHANGES_MAX];
            forgottenPosition = position;
        }
    }

    /** True if the ring has all changes from a position on. */
    boolean hasAllFrom(final long position)
    {
        return position > forgottenPosition;
    }

    /** Returns the number of the first change at or after a position, or {@link #count}. */
    long firstFrom(final long position)
    {
        long low = Math.max(0, count - CHANGES_MAX);
        long high = count;
        while (low < high)
        {
            final long middle = low + high >>> 1;
            if (position(middle) < position)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the number that the next change will have. */
    long count()
    {
        return count;
    }

    long position(final long change)
    {
        return positions[(int)(change % CHANGES_MAX)];
    }

    long accountId(final long change)
    {
        return accountIds[(int)(change % CHANGES_MAX)];
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        add(user);
    }

    @Override
    public void onStatusChanged(final int user)
    {
        add(user);
    }

    @Override
    public void onUserLapsed(final int user)
    {
        add(user);
    }

    @Override
    public void onUserAttached(final int user, final Node session)
    {
        if (users.isLapsed(user))
        {
            add(user);
        }
    }

    @Override
    public void onUserRemoved(final int user)
    {
        add(user);
    }

    @Override
    public void onSeated(final int user)
    {
        if (positions != null)
        {
            onSeatChanged(user, instances.byId(users.instanceId(user)));
        }
    }

    @Override
    public void onUnseated(final int user, final int instance)
    {
        if (positions != null)
        {
            onSeatChanged(user, instance);
        }
    }

    /** The last seat decides for all players of an instance whether their friends can join. */
    private void onSeatChanged(final int user, final int instance)
    {
        if (instances.isFull(instance) && instances.matchId(instance) == 0)
        {
            onAdmissionChanged(instance);
        }
        else
        {
            add(user);
        }
    }

    @Override
    public void onAdmissionChanged(final int instance)
    {
        int user = positions == null ? UserDirectory.NONE : users.firstIn(instances.id(instance));
        for (; user != UserDirectory.NONE; user = users.nextIn(user))
        {
            add(user);
        }
    }

    private void add(final int user)
    {
        if (positions != null && users.accountId(user) != 0)
        {
            final int index = (int)(count++ % CHANGES_MAX);
            forgottenPosition = Math.max(forgottenPosition, positions[index]);
            positions[index] = outboxes.position();
            accountIds[index] = users.accountId(user);
        }
    }
}
