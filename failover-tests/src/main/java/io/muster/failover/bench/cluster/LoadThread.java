package io.muster.failover.bench.cluster;

import io.muster.benchmarks.ClusterLoad;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/** Drives the load and, if there are any, the players, and records the gaps between replies. */
public final class LoadThread implements AutoCloseable
{
    private static final long ANSWERS_LEAST_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long CLOSE_MS = 10_000;

    private final ClusterLoad load;
    private final PlayGapMonitor players;
    private final IdleStrategy idleStrategy;
    private final GapRecorder replyGaps = new GapRecorder(ANSWERS_LEAST_NS);
    private final Thread thread = new Thread(this::run, "load");
    private volatile boolean isClosed;
    private volatile Throwable failure;
    private volatile long replies;
    private volatile boolean isReady;

    /** @param playersOrNull polled by the same thread. */
    public LoadThread(final ClusterLoad load, final PlayGapMonitor playersOrNull, final IdleStrategy idleStrategy)
    {
        this.load = load;
        this.idleStrategy = idleStrategy;
        players = playersOrNull;
    }

    public void start()
    {
        thread.start();
    }

    public GapRecorder replyGaps()
    {
        return replyGaps;
    }

    public long replies()
    {
        return replies;
    }

    /** @throws CodedException LOAD_ENDED. */
    public boolean isReady()
    {
        throwIfFailed();
        return isReady;
    }

    public void throwIfFailed()
    {
        if (failure != null)
        {
            throw ErrorCode.LOAD_ENDED.exception("the load ended: " + failure);
        }
    }

    private void run()
    {
        try
        {
            long last = load.commands();
            long lastNs = System.nanoTime();
            while (!isClosed)
            {
                final long nowNs = System.nanoTime();
                final int work = load.poll(nowNs) + (players == null ? 0 : players.poll(nowNs));
                final long now = load.commands();
                if (now != last)
                {
                    final long atNs = System.nanoTime();
                    replyGaps.add(lastNs, atNs);
                    last = now;
                    lastNs = atNs;
                    replies = now;
                }
                isReady = load.isReady() && (players == null || players.isReady());
                idleStrategy.idle(work);
            }
        }
        catch (final RuntimeException ex)
        {
            failure = ex;
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        try
        {
            thread.join(CLOSE_MS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
