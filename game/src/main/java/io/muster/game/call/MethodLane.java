package io.muster.game.call;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** The runs of one method. Each method has threads of its own, so a slow method holds up no other. Thread-safe. */
final class MethodLane
{
    private static final int THREADS_MAX = 4;

    private final Queue<PendingRun> waiting = new ArrayDeque<>();
    private final Executor threads;

    private int running;

    MethodLane(final Executor threads)
    {
        this.threads = threads;
    }

    void add(final PendingRun run)
    {
        synchronized (this)
        {
            while (!waiting.isEmpty() && waiting.peek().isAnswered())
            {
                waiting.remove();
            }
            waiting.add(run);
            if (running == THREADS_MAX)
            {
                return;
            }
            running++;
        }
        threads.execute(() ->
        {
            for (PendingRun next = take(); next != null; next = take())
            {
                next.run();
            }
        });
    }

    private synchronized PendingRun take()
    {
        running -= waiting.isEmpty() ? 1 : 0;
        return waiting.poll();
    }

    synchronized boolean isIdle()
    {
        return running == 0;
    }
}
