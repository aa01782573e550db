package io.muster.node.process;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects that the whole process was suspended, for example by SIGSTOP, {@code docker pause} or the migration of a
 * virtual machine. A thread reads the clock at intervals; any thread may ask for the result.
 * <p>
 * After {@value #LIMIT_MS} ms the other nodes have replaced this one, and Aeron's clients would close themselves one by
 * one. The process ends before it can act on its outdated state.
 */
final class SuspensionWatch
{
    /** Aeron's clients and drivers time out after ten seconds without a heartbeat, which they send twice a second. */
    static final long LIMIT_MS = 9_500;
    private static final long INTERVAL_MS = 250;

    private volatile long checkedNs;

    /** @param nowNs the present time of {@link System#nanoTime}. */
    SuspensionWatch(final long nowNs)
    {
        checkedNs = nowNs;
    }

    /** Starts the thread. @param onSuspended called once, by that thread. */
    void start(final Consumer<CodedException> onSuspended)
    {
        final Thread thread = new Thread(() ->
        {
            CodedException failure = null;
            while (failure == null)
            {
                Await.delay(INTERVAL_MS);
                failure = check(System.nanoTime());
            }
            onSuspended.accept(failure);
        }, "suspension-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /** Records the time, unless the process was suspended. Returns the same as {@link #failure}. */
    CodedException check(final long nowNs)
    {
        final CodedException failure = failure(nowNs);
        if (failure == null)
        {
            checkedNs = nowNs;
        }
        return failure;
    }

    /** Returns a failure if the process was suspended for too long since the last check, or null. */
    CodedException failure(final long nowNs)
    {
        final long suspendedMs = TimeUnit.NANOSECONDS.toMillis(nowNs - checkedNs);
        return suspendedMs < LIMIT_MS ? null :
            new CodedException(ErrorCode.SUSPENDED, "the process was suspended for " + suspendedMs + " ms");
    }
}
