package io.muster.master.engine.seat;

import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.settings.ClusterSettings;

/**
 * Limits how often a user creates instances: ten at once, and one in each {@code createIntervalMs} on average. More are
 * refused with RATE_LIMITED. A player that creates and leaves instances in a loop thus costs game nodes little.
 * <p>
 * Each instance takes an interval of the user's time. The user's record has the time up to which it is taken, which may
 * be ten intervals ahead.
 */
final class CreateRate
{
    private static final int BURST = 10;

    private final ReplyFields users;
    private final ClusterSettings settings;

    CreateRate(final Directories directories)
    {
        users = directories.users().replies();
        settings = directories.settings();
    }

    boolean mayCreate(final int user, final long nowMs)
    {
        return users.createsUntilMs(user) - nowMs <= (BURST - 1) * settings.inForce().createIntervalMs();
    }

    /** Counts an instance that the user creates. */
    void count(final int user, final long nowMs)
    {
        users.setCreatesUntilMs(
            user, Math.max(users.createsUntilMs(user), nowMs) + settings.inForce().createIntervalMs());
    }
}
