package io.muster.game.log;

import io.muster.game.runner.GameLog;

import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Prints the log lines of the games and services of this process, within the {@link LineBudget}. Any thread may add a
 * line, and never waits for the output. The budget is renewed by the thread that prints, so it also limits the queue
 * while the output is blocked.
 */
public final class LogWriter implements AutoCloseable
{
    /** The period of the budget. */
    static final long PERIOD_S = 10;

    private static final long FLUSH_MS_MAX = 1_000;

    /** Null in a process without a game node. Like the standard output, the writer belongs to the process. */
    private static volatile LogWriter current;

    private final BlockingQueue<Runnable> lines = new LinkedBlockingQueue<>();
    private final LineBudget budget = new LineBudget();
    private final Thread thread = new Thread(this::run, "game-log");
    private final Consumer<String> out;
    private final Consumer<String> err;

    /** Only the thread that prints uses this field. */
    private boolean isClosed;

    private LogWriter(final Consumer<String> out, final Consumer<String> err)
    {
        this.out = out;
        this.err = err;
    }

    /** Creates the writer of this process, which queues lines until its start. @param err receives the warnings. */
    public static LogWriter ofProcess(final Consumer<String> out, final Consumer<String> err)
    {
        final LogWriter writer = new LogWriter(out, err);
        current = writer;
        return writer;
    }

    public void start()
    {
        thread.setDaemon(true);
        thread.start();
    }

    /** Queues a line of an instance. */
    public static void addOfInstance(
        final String game, final long instanceId, final long tick, final boolean isWarning, final String line)
    {
        add(game + " instance=" + instanceId, " tick=" + tick, isWarning, line);
    }

    /** Queues a line of the output of an engine server. */
    public static void addOfServer(final String server, final String line)
    {
        add(server, "", false, line);
    }

    /** Returns the log of static initializers, and of threads that a game has started itself. */
    static GameLog outsideOfMethods()
    {
        return (isWarning, line) -> add("games", "", isWarning, line);
    }

    /** Queues a line. @param source has a budget of its own. */
    static void add(final String source, final String detail, final boolean isWarning, final String line)
    {
        final LogWriter writer = current;
        if (writer != null && writer.budget.admits(source, isWarning))
        {
            writer.lines.add(() -> (isWarning ? writer.err : writer.out).accept("[" + source + detail + "] " + line));
        }
    }

    /** Counts lines that a source has dropped itself. */
    static void countDropped(final String source, final long count)
    {
        final LogWriter writer = current;
        if (writer != null && count > 0)
        {
            writer.budget.drop(source, count);
        }
    }

    private void run()
    {
        try
        {
            while (!isClosed)
            {
                printPeriod();
                final LineBudget.Dropped dropped = budget.renew();
                if (dropped.count() > 0)
                {
                    err.accept(String.format(Locale.ROOT, "muster: dropped %,d log lines of games that log too " +
                        "much; %,d of them from [%s]", dropped.count(), dropped.ofWorst(), dropped.worst()));
                }
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    private void printPeriod() throws InterruptedException
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PERIOD_S);
        // A slow output lengthens the period, since a new budget would let the queue grow.
        while (!isClosed)
        {
            final Runnable line = lines.poll(endNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null)
            {
                return;
            }
            line.run();
        }
    }

    /** Prints the queued lines. A blocked output delays the caller by a second at most. */
    @Override
    public void close()
    {
        if (current == this)
        {
            current = null;
        }
        lines.add(() -> isClosed = true);
        try
        {
            thread.join(FLUSH_MS_MAX);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
