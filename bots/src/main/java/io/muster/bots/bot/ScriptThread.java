package io.muster.bots.bot;

import io.muster.game.bot.BotRefusal;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The thread of one script: its waits, its actions for the polling thread, and its end. */
final class ScriptThread
{
    /** The limit of the actions that wait for the polling thread. A script that never sleeps is slowed down there. */
    private static final int ACTIONS_MAX = 64;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Unwinds a script without a failure. An Error passes a script that catches every Exception. */
    static final class ScriptEnded extends Error
    {
        private static final long serialVersionUID = 1;
    }

    private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
    private final long timeoutNs;
    private volatile Thread thread;
    private volatile boolean isAwaiting;
    private volatile boolean isEnded;
    private volatile boolean hasReturned;
    private volatile String failure;

    ScriptThread(final long timeoutNs)
    {
        this.timeoutNs = timeoutNs;
    }

    void start(final String name, final Callable<?> script)
    {
        thread = new Thread(() -> run(script), name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(final Callable<?> script)
    {
        try
        {
            script.call();
        }
        catch (final ScriptEnded ignore)
        {
            // The time of the run is over.
        }
        catch (final Throwable ex)
        {
            final boolean isPlain = ex.getMessage() != null &&
                (ex instanceof BotRefusal || ex instanceof AssertionError || ex instanceof IllegalArgumentException);
            failure = (isPlain ? ex.getMessage() : ex.toString()) + placeOf(ex.getStackTrace());
        }
        hasReturned = true;
    }

    /** Returns the innermost line of the studio's code. */
    private static String placeOf(final StackTraceElement[] frames)
    {
        return Stream.of(frames)
            .filter((it) -> it.getModuleName() == null && !it.getClassName().matches("(io\\.muster|org\\.junit)\\..*"))
            .findFirst().map((it) -> " (" + it.getFileName() + ":" + it.getLineNumber() + ")").orElse("");
    }

    /** Queues an action for the polling thread. */
    void post(final Runnable action)
    {
        await("its earlier inputs to be sent", () -> actions.size() < ACTIONS_MAX);
        actions.add(action);
    }

    void await(final String what, final BooleanSupplier condition)
    {
        await(what, condition, () -> false);
    }

    /** @param isExcused true while the wait has no time limit. */
    void await(final String what, final BooleanSupplier condition, final BooleanSupplier isExcused)
    {
        // A condition may wait too, as for the first state.
        final boolean wasAwaiting = isAwaiting;
        long sinceNs = System.nanoTime();
        isAwaiting = true;
        try
        {
            for (checkEnd(); !condition.getAsBoolean(); checkEnd())
            {
                sinceNs = isExcused.getAsBoolean() ? System.nanoTime() : sinceNs;
                if (System.nanoTime() - sinceNs > timeoutNs)
                {
                    throw new AssertionError("waited " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s for " + what);
                }
                LockSupport.parkNanos(LOOK_NS);
            }
        }
        finally
        {
            isAwaiting = wasAwaiting;
        }
    }

    void sleep(final long ms)
    {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        for (checkEnd(); endNs - System.nanoTime() > 0; checkEnd())
        {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    private void checkEnd()
    {
        if (isEnded)
        {
            throw new ScriptEnded();
        }
    }

    /** Runs the queued actions, on the polling thread. */
    void runActions()
    {
        int count = 0;
        for (; count < ACTIONS_MAX && !actions.isEmpty(); count++)
        {
            actions.remove().run();
        }
        if (count == ACTIONS_MAX)
        {
            wake();
        }
    }

    /** Lets a waiting script test its condition. */
    void wake()
    {
        if (isAwaiting)
        {
            LockSupport.unpark(thread);
        }
    }

    /** Ends the script at its next use of the bot. */
    void end()
    {
        isEnded = true;
        LockSupport.unpark(thread);
    }

    boolean isStarted()
    {
        return thread != null;
    }

    boolean hasReturned()
    {
        return hasReturned;
    }

    /** Returns a sentence about the exception that has ended the script, or null. */
    String failure()
    {
        return failure;
    }

    /** Returns the line at which the script is now. */
    String place()
    {
        return placeOf(thread.getStackTrace());
    }
}
