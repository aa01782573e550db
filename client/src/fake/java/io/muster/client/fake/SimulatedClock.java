package io.muster.client.fake;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * The time of a test with fake servers. It passes only in cycles, so a slow machine causes no timeout in the SDK. The
 * wall clock only ends a test that hangs.
 */
public final class SimulatedClock
{
    /** The seed of clients and simulated players. */
    public static final long SEED = Long.getLong("seed", 1);

    private static final long HANG_NS = TimeUnit.MINUTES.toNanos(2);

    private final long createdNs = System.nanoTime();
    /** A client reads the wall clock when it is created, and its time must not go back. */
    private long nowNs = createdNs + HANG_NS;

    public long nowNs()
    {
        return nowNs;
    }

    /** Lets a millisecond pass; see {@link #advance}. */
    public long cycle()
    {
        return advance(1);
    }

    /** Lets time pass at once, gives the kernel a moment for the sockets, and returns the time. */
    public long advance(final long ms)
    {
        if (System.nanoTime() - createdNs > HANG_NS)
        {
            throw new IllegalStateException(new TimeoutException("the test hangs; seed " + SEED));
        }
        LockSupport.parkNanos(1);
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        return nowNs;
    }
}
