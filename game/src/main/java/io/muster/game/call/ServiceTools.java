package io.muster.game.call;

import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepLimits;
import io.muster.game.runner.ServiceSet;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureRing;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The surroundings of the services of a node.
 *
 * @param threads starts a task at once, on a thread that may block.
 * @param wake    wakes the game agent.
 * @param builtIn the services of a node without jars, for a simulation.
 */
public record ServiceTools(int nodeId, Executor threads, Runnable wake, CaptureRing capture, ServiceSet builtIn)
{
    /** The processor time after which a method is stopped. Each stop halves it for that method, down to a fifth. */
    static final long RUN_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** Returns the tools of a host that starts no thread: a method runs when its message arrives. */
    public static ServiceTools inline(final int nodeId, final ServiceSet builtIn)
    {
        return new ServiceTools(nodeId, Runnable::run, () -> {}, Capture.DISABLED.createRing(), builtIn);
    }

    /** Returns threads that stop an endless method. They end when they have been idle for a minute. */
    public static ExecutorService newThreads()
    {
        final StepLimits limits = new StepLimits(
            SystemNanoClock.INSTANCE, RUN_NS_MAX, RUN_NS_MAX + PendingRun.PERIODS_MAX * ServiceHost.ANSWER_NS);
        limits.setStrict(true);
        return Executors.newCachedThreadPool((work) ->
        {
            final Thread thread = new GameThread(work, limits);
            thread.setName("game-service");
            thread.setDaemon(true);
            return thread;
        });
    }
}
