package io.muster.operations.progress;

import org.agrona.concurrent.SystemNanoClock;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Prints every five seconds what a command waits for. A short wait prints nothing. The lines come from a thread of
 * their own, because a process that does not reply blocks the command's thread.
 */
public final class WaitNotice
{
    /** Prints nothing, for a process without an operator. */
    public static final WaitNotice NONE = new WaitNotice(new PrintWriter(Writer.nullWriter()));

    private static final long INTERVAL_MS = 5_000;

    private final PrintWriter out;
    private final long intervalMs;

    /** @param out standard error, so that the output of the command stays the same. */
    public WaitNotice(final PrintWriter out)
    {
        this(out, INTERVAL_MS);
    }

    WaitNotice(final PrintWriter out, final long intervalMs)
    {
        this.out = out;
        this.intervalMs = intervalMs;
    }

    /** Returns the result of a call that may block. @param text describes the wait; another thread calls it. */
    public <T> T during(final Supplier<String> text, final Supplier<T> call)
    {
        if (this == NONE)
        {
            return call.get();
        }
        final CountDownLatch end = new CountDownLatch(1);
        final Thread thread = new Thread(() -> printUntil(end, text), "wait-notice");
        thread.setDaemon(true);
        thread.start();
        try
        {
            return call.get();
        }
        finally
        {
            end.countDown();
        }
    }

    /** Does the same as {@link #during} for a call without a result. */
    public void whileRunning(final Supplier<String> text, final Runnable call)
    {
        during(text, () ->
        {
            call.run();
            return null;
        });
    }

    private void printUntil(final CountDownLatch end, final Supplier<String> text)
    {
        final ProgressLine line = new ProgressLine(out, "", false, SystemNanoClock.INSTANCE);
        try
        {
            while (!end.await(intervalMs, TimeUnit.MILLISECONDS))
            {
                line.printLine(text.get());
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Prints a line at once. */
    public void print(final String sentence)
    {
        out.println(sentence);
        out.flush();
    }
}
