package io.muster.master.engine;

import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.ClusterSettings;

/**
 * Decides which incarnation may register for a node id. The number of an incarnation is the epoch time of the node's
 * start, so the time of the log limits it.
 */
final class Incarnations
{
    /**
     * A node that has been down for this time is forgotten, and a lower incarnation may register. Batches of earlier
     * incarnations cannot arrive so late: their cluster sessions have timed out.
     */
    static final long FORGET_MS = 60_000;

    /** Clocks of nodes may be wrong by years, but not by more than this. */
    static final long AHEAD_MAX_MS = 3_650L * 24 * 60 * 60 * 1_000;

    /** The first of January 2026. A leader whose own clock was reset must not lock all nodes out. */
    private static final long EARLIEST_MS = 1_767_225_600_000L;

    private final LogClock clock;
    private final ClusterSettings settings;

    Incarnations(final LogClock clock, final ClusterSettings settings)
    {
        this.clock = clock;
        this.settings = settings;
    }

    /** True if the number can be the time of a start. */
    boolean isPossible(final long incarnation)
    {
        return incarnation <= Math.max(clock.timestampMs(), EARLIEST_MS) + AHEAD_MAX_MS;
    }

    /** True if the incarnation may replace that of a known node. */
    boolean isLater(final long incarnation, final Node known)
    {
        return incarnation > known.incarnation() ||
            incarnation < known.incarnation() && !known.isUp() && silentMs(known) >= FORGET_MS;
    }

    /**
     * True if another process with the same node id is running. A process that restarts at the same endpoint replaces
     * the earlier one at once, since two cannot have one port. At another endpoint it waits until the earlier one has
     * sent nothing for half a lease, in which a running node sends several times.
     */
    boolean isInUse(final Node known, final Registration registration)
    {
        return known.isUp() && !known.isOfSchema1() && silentMs(known) < settings.inForce().leaseMs() / 2 &&
            !known.registration().eventEndpoint().equals(registration.eventEndpoint());
    }

    private long silentMs(final Node known)
    {
        return clock.nowMs() - known.lastContactMs();
    }
}
