package io.muster.session.backend;

import io.muster.session.player.Player;
import org.agrona.collections.Long2LongHashMap;

import java.util.concurrent.TimeUnit;

/**
 * Users that have logged out and disconnected, but whose logout the master has not confirmed. After a loss of the link
 * their commands are sent again, since the master may not have applied them. Owned by the session agent's thread.
 */
public final class PendingLeaves
{
    /** A user is kept for one to two periods. There is no reply if the user is attached to another connection. */
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int UNKNOWN = -1;

    private final CommandPublisher commands;
    /** The attachment of each user that was added in this period. */
    private Long2LongHashMap recent = new Long2LongHashMap(UNKNOWN);
    private Long2LongHashMap earlier = new Long2LongHashMap(UNKNOWN);
    private long periodEndNs;

    PendingLeaves(final CommandPublisher commands)
    {
        this.commands = commands;
    }

    /** Adds a player that has logged out and whose connection is closed. */
    public void add(final Player player)
    {
        recent.put(player.userId(), player.seat.attachment);
        if (!player.isLeaveSent && commands.isRegistered())
        {
            commands.userLeave(player);
        }
    }

    /** Handles the reply of the master. */
    public void remove(final long userId)
    {
        recent.remove(userId);
        earlier.remove(userId);
    }

    /** Sends all commands again, after the link was lost. */
    public void resend()
    {
        earlier.forEachLong(this::send);
        recent.forEachLong(this::send);
    }

    /** Removes users that were added long ago. Time with a lost link does not count. */
    public void sweep(final long nowNs)
    {
        if (!commands.isRegistered() || recent.isEmpty() && earlier.isEmpty())
        {
            periodEndNs = nowNs + PERIOD_NS;
        }
        else if (nowNs - periodEndNs >= 0)
        {
            final Long2LongHashMap forgotten = earlier;
            forgotten.clear();
            earlier = recent;
            recent = forgotten;
            periodEndNs = nowNs + PERIOD_NS;
        }
    }

    private void send(final long userId, final long attachment)
    {
        commands.userLeave(userId, 0, (int)attachment);
    }
}
