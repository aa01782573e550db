package io.muster.node.thread;

import java.util.concurrent.locks.LockSupport;

/** Parks a thread that reads no sockets. */
final class ParkPause implements Pause
{
    private volatile Thread sleeper;

    @Override
    public void await(final long maxNs)
    {
        if (sleeper == null)
        {
            // Does not sleep the first time: another thread may have called end() just before.
            sleeper = Thread.currentThread();
            return;
        }
        LockSupport.parkNanos(maxNs);
    }

    @Override
    public void end()
    {
        LockSupport.unpark(sleeper);
    }
}
