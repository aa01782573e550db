package io.muster.session.gateway;

import io.muster.node.play.TickPace;
import io.muster.session.overload.LoopLoad;
import io.muster.session.overload.Overload;
import io.muster.session.ring.InboundRing;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.locks.LockSupport;

/**
 * Lets a busy event loop read its sockets once in each interval of {@code session.gather}, or for each group of ticks
 * of its own process.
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

    private static final IoHandlerContext WITHOUT_WAIT = new IoHandlerContext()
    {
        @Override
        public boolean canBlock()
        {
            return false;
        }

        @Override
        public long delayNanos(final long currentTimeNanos)
        {
            return 0;
        }

        @Override
        public long deadlineNanos()
        {
            return 0;
        }
    };

    private final IoHandler sockets;
    private final NanoClock clock;
    private final long gatherNs;
    private final TickPace.Reader pace;
    private final InboundRing inbound;
    private final LoopLoad load;

    private long intervalEndNs;
    private int reads;
    private int datagrams;
    private volatile Thread pausedThread;

    GatheringIoHandler(
        final IoHandler sockets,
        final NanoClock clock,
        final long gatherNs,
        final TickPace.Reader pace,
        final InboundRing inbound,
        final Overload overload)
    {
        this.sockets = sockets;
        this.clock = clock;
        this.gatherNs = gatherNs;
        this.pace = pace;
        this.inbound = inbound;
        intervalEndNs = clock.nanoTime();
        load = new LoopLoad(overload, intervalEndNs);
    }

    @Override
    public int run(final IoHandlerContext context)
    {
        inbound.wakeAgent(false);
        final long nowNs = clock.nanoTime();
        final boolean isBusy = reads >= EAGER_READS && gatherNs > 0;
        final long pauseNs = isBusy ? pace.nextReadNs(gatherNs) - nowNs : 0;
        pace.setGathering(isBusy);
        if (pauseNs > 0)
        {
            pause(context, pauseNs);
            final long wokenNs = clock.nanoTime();
            load.onPass(wokenNs - nowNs, wokenNs);
            return 0;
        }

        final int served = sockets.run(isBusy ? WITHOUT_WAIT : context);
        final long readNs = isBusy ? nowNs : clock.nanoTime();
        load.onPass(readNs - nowNs, readNs);
        if (isBusy || readNs - intervalEndNs >= 0)
        {
            intervalEndNs = readNs + gatherNs;
            reads = 0;
        }
        reads += served + Math.max(0, datagrams - 1);
        datagrams = 0;
        inbound.wakeAgent(pace.onRead(readNs) && !pace.releaseTicks());
        return served;
    }

    /** Counts a datagram like a socket, since all players share one socket for them. */
    void onDatagram()
    {
        datagrams++;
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
