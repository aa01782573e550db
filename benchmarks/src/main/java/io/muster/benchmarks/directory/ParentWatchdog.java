package io.muster.benchmarks.directory;

import java.io.IOException;

/** Terminates this process when its parent process has ended, which closes standard input. */
final class ParentWatchdog
{
    private ParentWatchdog()
    {
    }

    static void start()
    {
        final Thread watch = new Thread(() ->
        {
            try
            {
                while (System.in.read() >= 0)
                {
                    // The parent sends nothing.
                }
            }
            catch (final IOException ignored)
            {
                // Treated as the end of the input.
            }
            Runtime.getRuntime().halt(1);
        }, "parent-watchdog");
        watch.setDaemon(true);
        watch.start();
    }
}
