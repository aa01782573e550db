package io.muster.console.command;

import io.muster.node.error.ErrorCode;
import io.muster.node.platform.Platform;
import io.muster.node.time.DebuggerHold;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A child process in the foreground, which uses this process's terminal. */
public final class ForegroundProcess
{
    private static final long STOP_S = 30;
    /** A process that a breakpoint holds cannot stop in order, and its user is waiting. */
    private static final long DEBUGGED_STOP_S = 5;

    private ForegroundProcess()
    {
    }

    /** Runs a command and returns its exit status. Signals to this process are forwarded. */
    public static int run(final List<String> command)
    {
        final long stopS = command.stream().anyMatch(DebuggerHold::isAgentFlag) ? DEBUGGED_STOP_S : STOP_S;
        // The hook comes first, since a signal during the start would leave the child without a parent.
        final CompletableFuture<Optional<Process>> child = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(
            new Thread(() -> child.join().ifPresent((process) -> stop(process, stopS)), "stop-foreground"));
        try
        {
            final Process process = new ProcessBuilder(command).inheritIO().start();
            child.complete(Optional.of(process));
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
        finally
        {
            child.complete(Optional.empty());
        }
    }

    private static void stop(final Process process, final long stopS)
    {
        Platform.askToStop(process);
        try
        {
            if (!process.waitFor(stopS, TimeUnit.SECONDS))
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
