package io.muster.game.host;

import io.muster.game.dispatch.WorkerHandle;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.output.BufferBudget;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.report.HostListener;
import io.muster.game.store.StoreChannel;
import io.muster.node.time.RunClock;

import java.util.concurrent.TimeUnit;

/**
 * Detects workers that are blocked in a game, and stops a step that waits beyond its budget. New instances go to the
 * other workers, and the node refuses them only while all are stuck. After {@code game.stuckMax} the instances of a
 * stuck worker are abandoned.
 * <p>
 * The node also accepts no new instances while half of the memory for unacknowledged outputs is used.
 */
final class WorkerWatchdog
{
    /** A worker without progress for this time is stuck. */
    static final long STUCK_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final WorkerPool workers;
    private final AgentCommands commands;
    private final HostCounters counters;
    private final HostListener reports;
    private final StoreChannel store;
    private final long stuckMaxNs;
    /** By worker: its last step, and the time for which that step has been seen. */
    private final long[] steps;
    private final long[] stepNs;
    private final long[] cycles;
    private final long[] idleNs;
    /** The part of that time in which the worker has run or was blocked. */
    private final long[] ownNs;
    private final BufferBudget memory;
    private long checkedNs;
    private boolean isHalfUsed;

    WorkerWatchdog(
        final WorkerPool workers,
        final AgentCommands commands,
        final HostCounters counters,
        final HostEnvironment environment,
        final GameSettings settings)
    {
        this.workers = workers;
        this.commands = commands;
        this.counters = counters;
        reports = environment.reports();
        store = environment.store();
        stuckMaxNs = settings.stuckMaxNs;
        memory = new BufferBudget(counters.bufferBytes, settings.limits.outputs().nodeBytesMax());
        steps = new long[workers.count()];
        stepNs = new long[workers.count()];
        cycles = new long[workers.count()];
        idleNs = new long[workers.count()];
        ownNs = new long[workers.count()];
    }

    void check(final long nowNs)
    {
        final long elapsedNs = nowNs - checkedNs;
        if (elapsedNs >= CHECK_NS)
        {
            checkedNs = nowNs;
            // After a suspension of the whole process the interval says nothing about its workers, so it is capped.
            final long countedNs =
                Math.min(elapsedNs, 2 * CHECK_NS) / (RunClock.INSTANCE.isStarved() ? RunClock.STARVED_SLOWDOWN : 1);
            int lost = 0;
            for (int i = 0; i < workers.count(); i++)
            {
                checkStep(workers.at(i), countedNs);
                check(workers.at(i), countedNs);
                lost += idleNs[i] >= stuckMaxNs ? 1 : 0;
            }
            isHalfUsed = isHalfUsed ? !memory.isAmple() : !memory.hasRoomForInstances();
            commands.acceptInstances(counters.workersStuck.get() < workers.count() && !isHalfUsed);
            if (lost == workers.count())
            {
                reports.onAllWorkersLost();
            }
        }
    }

    /** Ends all instances of a worker. When its game returns, the worker starts a new incarnation without instances. */
    void abandon(final WorkerHandle worker)
    {
        reports.onInstancesAbandoned(worker.index, worker.instanceCount());
        counters.instancesAbandoned.getAndAdd(worker.instanceCount());
        worker.forEachInstance(commands::endInstance);
        store.releaseAll(worker.index);
        workers.restart(worker);
    }

    private void checkStep(final WorkerHandle worker, final long elapsedNs)
    {
        final WorkerProgress progress = worker.channel.progress();
        final long step = progress.steps();
        stepNs[worker.index] =
            step == steps[worker.index] && progress.instanceId() != 0 ? stepNs[worker.index] + elapsedNs : 0;
        steps[worker.index] = step;
        worker.isInLongStep = stepNs[worker.index] > 0;
        if (worker.isInLongStep && stepNs[worker.index] < stuckMaxNs)
        {
            progress.stopIfWaiting(
                step, stepNs[worker.index], Math.min(stepNs[worker.index], ownNs[worker.index] + elapsedNs));
        }
    }

    private void check(final WorkerHandle worker, final long elapsedNs)
    {
        final long now = worker.channel.progress().cycles();
        if (now != cycles[worker.index])
        {
            cycles[worker.index] = now;
            idleNs[worker.index] = 0;
            ownNs[worker.index] = 0;
            if (worker.isStuck)
            {
                setStuck(worker, false);
            }
            return;
        }

        final long beforeNs = idleNs[worker.index];
        idleNs[worker.index] += elapsedNs;
        ownNs[worker.index] +=
            worker.isStuck ? elapsedNs : worker.channel.progress().withoutWaitForProcessor(elapsedNs);
        if (!worker.isStuck && (ownNs[worker.index] >= STUCK_NS || idleNs[worker.index] >= stuckMaxNs))
        {
            setStuck(worker, true);
        }
        if (beforeNs < stuckMaxNs && idleNs[worker.index] >= stuckMaxNs)
        {
            abandon(worker);
        }
    }

    private void setStuck(final WorkerHandle worker, final boolean isStuck)
    {
        worker.isStuck = isStuck;
        worker.channel.progress().setStuck(isStuck);
        counters.workersStuck.getAndAdd(isStuck ? 1 : -1);
        if (isStuck)
        {
            reports.onWorkerStuck(worker.index, worker.channel.progress().instanceId());
        }
        else
        {
            reports.onWorkerReturned(worker.index);
        }
    }
}
