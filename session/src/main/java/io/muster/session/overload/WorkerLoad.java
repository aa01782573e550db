package io.muster.session.overload;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The time that workers spend on lent sockets, which would otherwise be the work of an event loop. Thread-safe. */
public final class WorkerLoad
{
    /** The rest of the processors is for the games, the master and the kernel. */
    private final double parallelMax = Math.max(1, 0.75 * Runtime.getRuntime().availableProcessors());
    private final AtomicInteger workers = new AtomicInteger();
    private final AtomicLong busyNs = new AtomicLong();

    public void addWorker()
    {
        workers.incrementAndGet();
    }

    /** Adds the time of a worker's reads or writes. It counts less if several workers can run at the same time. */
    public void add(final long durationNs)
    {
        busyNs.addAndGet((long)(durationNs / Math.min(workers.get(), parallelMax)));
    }

    /** Returns the sum so far. */
    long busyNs()
    {
        return busyNs.get();
    }
}
