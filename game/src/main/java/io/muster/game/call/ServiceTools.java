package io.muster.game.call;

import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepBudget;
import io.muster.game.runner.ServiceSet;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureRing;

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
    /** The processor time after which a method is stopped. */
    static final long RUN_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** Returns the tools of a host that starts no thread: a method runs when its message arrives. */
    public static ServiceTools inline(final int nodeId, final ServiceSet builtIn)
    {
        return new ServiceTools(nodeId, Runnable::run, () -> {}, Capture.DISABLED.createRing(), builtIn);
    }

    /** Returns threads that stop an endless method. They end when they have been idle for a minute. */
    public static ExecutorService newThreads()
    {
        final StepBudget limits = (entry, hasStandby, processorNs, elapsedNs) ->
            processorNs >= RUN_NS_MAX || elapsedNs >= PendingRun.PERIODS_MAX * ServiceHost.ANSWER_NS;
        return Executors.newCachedThreadPool((work) ->
        {
            final Thread thread = new GameThread(work, limits);
            thread.setName("game-service");
            thread.setDaemon(true);
            return thread;
        });
    }
}
