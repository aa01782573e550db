package io.muster.game.store;

import io.muster.game.spool.DiskThread;
import io.muster.node.status.Counters;
import io.muster.node.time.RunClock;
import org.agrona.ErrorHandler;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the {@link StoreAgent} of a node. */
public final class SpoolThread implements AutoCloseable
{
    /** The time that a stopping node waits for the store. */
    private static final long STOP_WAIT_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long STOP_POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final DiskThread thread = new DiskThread();
    private final StoreChannel channel = new StoreChannel(thread::wake);

    public StoreChannel channel()
    {
        return channel;
    }

    /**
     * Opens the spool and starts the thread.
     *
     * @param wakeOthers ends the sleep of the game agent and the workers.
     */
    public void start(
        final StoreEnvironment environment,
        final Counters counters,
        final Runnable wakeOthers,
        final ErrorHandler onFailure)
    {
        final StoreAgent agent;
        try
        {
            agent = new StoreAgent(channel, environment, counters);
        }
        catch (final RuntimeException ex)
        {
            environment.disk().close();
            throw ex;
        }
        thread.start(agent, wakeOthers, onFailure);
    }

    /** Waits a bounded time until the store has confirmed the writes. The game agent must still run. */
    public void awaitSettled()
    {
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + STOP_WAIT_NS;
        while (!channel.isSettled() && channel.hasWorldNodes && thread.isAlive() &&
            RunClock.INSTANCE.nanoTime() - deadlineNs < 0)
        {
            LockSupport.parkNanos(STOP_POLL_NS);
        }
    }

    /** Returns when the last writes are on the disk. */
    @Override
    public void close()
    {
        thread.close();
    }
}
