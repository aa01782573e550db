package io.muster.node.thread;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Creates threads for work in the background, which do not keep a process from ending. */
public final class DaemonThreads
{
    private DaemonThreads()
    {
    }

    /** Returns an executor with one thread, which starts with the first task. */
    public static ScheduledExecutorService scheduled(final String name)
    {
        return Executors.newSingleThreadScheduledExecutor((work) ->
        {
            final Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        });
    }
}
