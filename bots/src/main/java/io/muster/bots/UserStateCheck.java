package io.muster.bots;

import io.muster.client.Player;

import java.util.concurrent.TimeUnit;

/**
 * Reads the state of a player's user from the master after each acknowledgement, and at an interval. The {@link Ledger}
 * compares it with what the player was sent.
 */
final class UserStateCheck
{
    /** Short enough to detect a loss before the next request hides it. */
    private static final long EVERY_NS = TimeUnit.SECONDS.toNanos(2);

    private final Player player;
    private final WaitTimers timers;
    private long notBeforeNs;
    private long sentNs;
    private boolean isDue;
    private boolean isPending;

    UserStateCheck(final Player player, final WaitTimers timers)
    {
        this.player = player;
        this.timers = timers;
    }

    /** Requests a check, after an acknowledgement or a login. */
    void request()
    {
        isDue = true;
    }

    boolean isSettled()
    {
        return !isDue && !isPending;
    }

    void poll(final long nowNs)
    {
        final boolean isTime = isDue ? nowNs - notBeforeNs >= 0 : !isPending && nowNs - sentNs >= EVERY_NS;
        if (isTime && player.describe() != 0)
        {
            sentNs = nowNs;
            isDue = false;
            isPending = true;
            timers.onQuerySent(nowNs);
        }
    }

    void onResult()
    {
        isPending = false;
    }

    /** Returns true if this query was refused. It is sent again, but not before the given time. */
    boolean onRefused(final long notBeforeNs)
    {
        final boolean wasPending = isPending;
        if (wasPending)
        {
            this.notBeforeNs = notBeforeNs;
            isPending = false;
            isDue = true;
        }
        return wasPending;
    }
}
