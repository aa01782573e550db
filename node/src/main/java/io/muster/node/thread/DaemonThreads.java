package io.muster.node.thread;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates threads for work in the background, which do not keep a process from ending. */
public final class DaemonThreads
{
    private DaemonThreads()
    {
    }

    /**
     * Returns an executor with one thread, which starts with the first task. A task with a fixed delay runs again after
     * an {@link OutOfMemoryError}. A game may fill the heap for a moment, and the JDK would end the task in silence.
     */
    public static ScheduledExecutorService scheduled(final String name)
    {
        return new ScheduledThreadPoolExecutor(1, (work) ->
        {
            final Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        })
        {
            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(
                final Runnable task, final long firstDelay, final long delay, final TimeUnit unit)
            {
                return super.scheduleWithFixedDelay(() -> attempt(task), firstDelay, delay, unit);
            }
        };
    }

    private static void attempt(final Runnable task)
    {
        try
        {
            task.run();
        }
        catch (final OutOfMemoryError ignore)
        {
            // A report would need memory too. If the heap stays full, another thread ends the process.
        }
    }
}
