package io.muster.node;

import io.muster.node.time.RunClock;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;

import java.util.concurrent.TimeUnit;

/**
 * An epoch clock that never goes back: the wall clock at the start of the process plus the time since then. Aeron
 * detects dead clients with epoch clocks. If an operator set the wall clock one hour ahead, a driver would time out all
 * of its clients. All Aeron components of a process share this clock. It counts the time of {@link RunClock}, so on a
 * lone server it is behind the calendar by all pauses.
 */
public final class MonotonicEpochClock implements EpochClock
{
    /** The clock of this process. */
    public static final MonotonicEpochClock INSTANCE = new MonotonicEpochClock();

    private final long startMs = SystemEpochClock.INSTANCE.time();
    private final long startNs = RunClock.INSTANCE.nanoTime();

    private MonotonicEpochClock()
    {
    }

    /** Returns milliseconds since 1970. Never less than before. */
    @Override
    public long time()
    {
        return startMs + TimeUnit.NANOSECONDS.toMillis(RunClock.INSTANCE.nanoTime() - startNs);
    }
}
