package io.muster.session.tls;

import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Computes TLS handshakes outside the event loops: first those that have begun, and then the newest.
 * <p>
 * A handshake takes milliseconds, and a client tries again after a few seconds. In the order of arrival, a node with a
 * long queue would compute only for clients that have given up, and nobody would connect.
 */
public final class HandshakeQueue
{
    private static final long IDLE_S = 10;

    /** The step with the highest rank is next. A connection has one step at a time. */
    private final ConcurrentSkipListMap<Long, Runnable> steps = new ConcurrentSkipListMap<>();
    private final AtomicLong arrivals = new AtomicLong();
    private final Executor workers;

    HandshakeQueue(final Executor workers)
    {
        this.workers = workers;
    }

    /** Returns a queue that uses up to half of the processors. Its threads end when they are idle. */
    public static HandshakeQueue withOwnThreads()
    {
        final int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        // One waiting drain takes all steps, so further drains are not needed.
        final ThreadPoolExecutor workers = new ThreadPoolExecutor(threads, threads, IDLE_S, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(threads), new DefaultThreadFactory("handshake", true),
            new ThreadPoolExecutor.DiscardPolicy());
        workers.allowCoreThreadTimeOut(true);
        return new HandshakeQueue(workers);
    }

    /** Returns the executor for the steps of one connection. A waiting step is dropped when the connection closes. */
    public Executor executorOf(final Channel channel)
    {
        final AtomicLong rank = new AtomicLong();
        channel.closeFuture().addListener((closed) -> steps.remove(rank.get()));
        return (step) ->
        {
            final long arrival = arrivals.incrementAndGet();
            steps.put(rank.updateAndGet((last) -> last == 0 ? arrival : Long.MAX_VALUE - arrival), step);
            workers.execute(this::drain);
        };
    }

    private void drain()
    {
        for (Map.Entry<Long, Runnable> next = steps.pollLastEntry(); next != null; next = steps.pollLastEntry())
        {
            next.getValue().run();
        }
    }
}
