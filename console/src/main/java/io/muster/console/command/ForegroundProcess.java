package io.muster.console.command;

import io.muster.node.error.ErrorCode;
import io.muster.node.platform.Platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A child process in the foreground, which uses this process's terminal. */
public final class ForegroundProcess
{
    private static final long STOP_S = 30;

    private ForegroundProcess()
    {
    }

    /** Runs a command and returns its exit status. Signals to this process are forwarded. */
    public static int run(final List<String> command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process), "stop-foreground"));
            return process.waitFor();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return ErrorCode.NODE_FAILED.exitStatus();
        }
    }

    private static void stop(final Process process)
    {
        Platform.askToStop(process);
        try
        {
            if (!process.waitFor(STOP_S, TimeUnit.SECONDS))
            {
                process.destroyForcibly();
            }
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
        }
    }
}
