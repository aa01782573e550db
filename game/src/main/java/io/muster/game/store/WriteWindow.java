package io.muster.game.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides which lanes may send now.
 * <p>
 * Lanes whose database seems to be away have a window of their own, so they delay no owner of another shard. That
 * window is one probe at first. Each result widens it by one, and each failure halves it. So a database that returns
 * meets a load that doubles with each round trip, and not all waiting owners at once.
 */
final class WriteWindow
{
    /** Writes without a reply. */
    static final int WRITES_MAX = 256;
    /** Bytes of the writes without a reply; with one more message they fit into the window of a publication. */
    static final int BYTES_MAX = 256 * 1024;
    /** The pause after a probe has failed. */
    static final long PROBE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Set<OwnerLane> ready = new LinkedHashSet<>();
    private final Set<OwnerLane> away = new LinkedHashSet<>();
    private final Set<OwnerLane> inFlight = new LinkedHashSet<>();
    private int bytes;
    private int probes;
    private int probesMax = 1;
    private long pauseEndNs;

    WriteWindow(final long nowNs)
    {
        pauseEndNs = nowNs;
    }

    /** Queues a lane whose first write is synced. */
    void add(final OwnerLane lane)
    {
        (lane.isAway() ? away : ready).add(lane);
    }

    /** Removes and returns the next lane that may send, or returns null. */
    OwnerLane next(final long nowNs)
    {
        if (inFlight.size() >= WRITES_MAX || bytes >= BYTES_MAX)
        {
            return null;
        }
        final boolean isProbeDue = !away.isEmpty() && probes < probesMax && nowNs - pauseEndNs >= 0;
        final Set<OwnerLane> lanes = isProbeDue ? away : ready;
        final OwnerLane lane = lanes.isEmpty() ? null : lanes.iterator().next();
        lanes.remove(lane);
        return lane;
    }

    void onSent(final OwnerLane lane)
    {
        inFlight.add(lane);
        bytes += lane.attempt.bytes();
        probes += lane.attempt.isProbe() ? 1 : 0;
    }

    /** Takes out a lane that has a result, which may be the late reply to an attempt that has timed out. */
    void onResult(final OwnerLane lane)
    {
        ready.remove(lane);
        away.remove(lane);
        land(lane);
        final int widened = lane.isAway() ? Math.min(WRITES_MAX, probesMax + 1) : probesMax;
        probesMax = away.isEmpty() && probes == 0 ? 1 : widened;
    }

    /** Queues a lane again whose attempt has no result. */
    void onFailure(final OwnerLane lane, final long nowNs)
    {
        land(lane);
        if (lane.attempt.isProbe())
        {
            probesMax = Math.max(1, probesMax / 2);
            pauseEndNs = nowNs + PROBE_PAUSE_NS;
        }
        lane.failures++;
        add(lane);
    }

    /** Gives a lane that waits for a probe new attempts at once, because a join waits for it. */
    void hurry(final OwnerLane lane)
    {
        lane.failures = 0;
        if (away.remove(lane))
        {
            ready.add(lane);
        }
    }

    boolean isInFlight(final OwnerLane lane)
    {
        return inFlight.contains(lane);
    }

    /** Returns the lane that has waited longest for a reply, or null. */
    OwnerLane oldestInFlight()
    {
        return inFlight.isEmpty() ? null : inFlight.iterator().next();
    }

    List<OwnerLane> allInFlight()
    {
        return List.copyOf(inFlight);
    }

    private void land(final OwnerLane lane)
    {
        if (inFlight.remove(lane))
        {
            bytes -= lane.attempt.bytes();
            probes -= lane.attempt.isProbe() ? 1 : 0;
        }
    }
}
