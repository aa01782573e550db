package io.muster.session.gateway;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.locks.LockSupport;

/**
 * Lets a busy event loop read its sockets once in each interval of {@code session.gather}.
 * <p>
 * Waking a thread costs several times as much as reading an input, and an input counts only at the next tick. So a loop
 * that has served a few sockets pauses for the rest of the interval. Then it reads all that has arrived, and wakes the
 * agent once, which sends one datagram to each game node. A quiet loop never pauses, nor does a saturated loop. Tasks,
 * such as the writing of outputs, end a pause at once.
 */
final class GatheringIoHandler implements IoHandler
{
    /** Sockets that are served in an interval before the loop pauses. */
    static final int EAGER_READS = 3;

    private final IoHandler sockets;
    private final NanoClock clock;
    private final long gatherNs;
    private final Runnable afterBatch;

    private long intervalEndNs;
    private int reads;
    private volatile Thread pausedThread;

    /** @param afterBatch is called after the loop has served sockets or tasks. */
    GatheringIoHandler(final IoHandler sockets, final NanoClock clock, final long gatherNs, final Runnable afterBatch)
    {
        this.sockets = sockets;
        this.clock = clock;
        this.gatherNs = gatherNs;
        this.afterBatch = afterBatch;
        intervalEndNs = clock.nanoTime();
    }

    @Override
    public int run(final IoHandlerContext context)
    {
        afterBatch.run();
        final long nowNs = clock.nanoTime();
        if (nowNs - intervalEndNs >= 0)
        {
            intervalEndNs = nowNs + gatherNs;
            reads = 0;
        }
        else if (reads >= EAGER_READS)
        {
            pause(context, intervalEndNs - nowNs);
            return 0;
        }

        final int served = sockets.run(context);
        reads += served;
        afterBatch.run();
        return served;
    }

    /** Marks the thread before it looks for tasks, so that no task is missed. */
    private void pause(final IoHandlerContext context, final long maxNs)
    {
        pausedThread = Thread.currentThread();
        if (context.canBlock())
        {
            LockSupport.parkNanos(maxNs);
        }
        pausedThread = null;
    }

    @Override
    public void wakeup()
    {
        final Thread paused = pausedThread;
        if (paused == null)
        {
            sockets.wakeup();
        }
        else
        {
            LockSupport.unpark(paused);
        }
    }

    @Override
    public void initialize()
    {
        sockets.initialize();
    }

    @Override
    public IoRegistration register(final IoHandle handle) throws Exception
    {
        return sockets.register(handle);
    }

    @Override
    public boolean isCompatible(final Class<? extends IoHandle> handleType)
    {
        return sockets.isCompatible(handleType);
    }

    @Override
    public void prepareToDestroy()
    {
        sockets.prepareToDestroy();
    }

    @Override
    public void destroy()
    {
        sockets.destroy();
    }
}
