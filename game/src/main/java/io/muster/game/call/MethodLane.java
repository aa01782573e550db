package io.muster.game.call;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The runs of one method. Each method has threads of its own, so a slow method holds up no other. Thread-safe.
 * <p>
 * A caller has one thread at most, until its method has really returned. So the repeat of a call waits for the first
 * run, and is refused if that run was stopped. After such a stop the method pauses for that caller.
 */
final class MethodLane
{
    /** Runs that have started within {@link #SLOW_NS}. A slower run makes room for the next caller. */
    static final int FRESH_MAX = 4;
    static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** All threads, with those that cannot be stopped. Further runs wait. */
    static final int THREADS_MAX = 16;
    /** The stops of a caller are forgotten so long after its pause. */
    static final long FORGET_NS = TimeUnit.MINUTES.toNanos(10);

    /** A pause doubles with each stop. */
    private static final long PAUSE_NS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NS_MAX = TimeUnit.MINUTES.toNanos(1);
    /** A call waits for the end of a pause if its world node waits that long. Otherwise the call is refused. */
    private static final long WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(4);
    /** Beyond it, the oldest pause is forgotten. */
    private static final int PAUSES_MAX = 4_096;

    private final Queue<PendingRun> waiting = new ArrayDeque<>();
    private final Map<PendingRun.Origin, PendingRun> running = new HashMap<>();
    private final Map<PendingRun.Origin, Pause> pauses = new LinkedHashMap<>();
    private final Executor threads;

    private volatile long nowNs;

    /** @param digest of the arguments of the call that was stopped. */
    private record Pause(long callId, long digest, long lengthNs, long endNs)
    {
    }

    MethodLane(final Executor threads)
    {
        this.threads = threads;
    }

    void add(final PendingRun run, final long timeNs)
    {
        synchronized (this)
        {
            waiting.add(run);
        }
        poll(timeNs);
    }

    /** Starts or refuses the runs that need not wait any longer. */
    void poll(final long timeNs)
    {
        nowNs = timeNs;
        for (PendingRun run = take(); run != null; run = take())
        {
            final PendingRun first = run;
            threads.execute(() -> work(first));
        }
    }

    private void work(final PendingRun first)
    {
        for (PendingRun run = first; run != null; run = take())
        {
            try
            {
                run.run();
            }
            finally
            {
                end(run);
            }
        }
    }

    private synchronized PendingRun take()
    {
        if (waiting.isEmpty())
        {
            return null;
        }
        final boolean hasThread = running.size() < THREADS_MAX &&
            running.values().stream().filter((it) -> nowNs - it.startNs < SLOW_NS).count() < FRESH_MAX;
        for (final Iterator<PendingRun> runs = waiting.iterator(); runs.hasNext();)
        {
            final PendingRun run = runs.next();
            final boolean mayStart = admit(run);
            if (run.isAnswered())
            {
                runs.remove();
            }
            else if (!hasThread)
            {
                return null;
            }
            else if (mayStart)
            {
                runs.remove();
                running.put(run.origin, run);
                // A visitor returns as another caller, so only a lower budget makes its next stop cheaper.
                run.schedule(nowNs, run.isOfVisitor() ? pauses.size() : 0);
                return run;
            }
        }
        return null;
    }

    /** Returns true if the caller may have a thread. Refuses a run that must not wait for that. */
    private boolean admit(final PendingRun run)
    {
        final PendingRun earlier = running.get(run.origin);
        final Pause pause = pauses.get(run.origin);
        final long leftNs = pause == null ? 0 : pause.endNs - nowNs;
        if (earlier != null && earlier.isStopped())
        {
            run.refuse("call " + earlier.input.id() + " has failed, and still runs");
        }
        else if (leftNs > WAIT_NS_MAX || leftNs > 0 && pause.digest == run.digest())
        {
            run.refuse("call " + pause.callId + " has failed; retry in " +
                (TimeUnit.NANOSECONDS.toSeconds(leftNs - 1) + 1) + " s");
        }
        return earlier == null && leftNs <= 0;
    }

    private synchronized void end(final PendingRun run)
    {
        running.remove(run.origin);
        if (run.isStopped())
        {
            final Pause last = pauses.remove(run.origin);
            final long lengthNs = last == null ? PAUSE_NS_MIN : Math.min(2 * last.lengthNs, PAUSE_NS_MAX);
            pauses.put(run.origin, new Pause(run.input.id(), run.digest(), lengthNs, nowNs + lengthNs));
            if (pauses.size() > PAUSES_MAX)
            {
                pauses.remove(pauses.keySet().iterator().next());
            }
        }
    }

    /** Forgets old stops. Returns true if the lane holds nothing any more. */
    synchronized boolean prune(final long timeNs)
    {
        nowNs = timeNs;
        waiting.removeIf(PendingRun::isAnswered);
        pauses.values().removeIf((it) -> timeNs - it.endNs >= FORGET_NS);
        return running.isEmpty() && waiting.isEmpty() && pauses.isEmpty();
    }
}
