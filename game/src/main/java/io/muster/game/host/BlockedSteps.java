package io.muster.game.host;

import io.muster.game.dispatch.WorkerPool;
import io.muster.game.progress.WorkerProgress;

import java.util.concurrent.TimeUnit;

/**
 * Names the instance whose step holds up a worker, before the standbys of that worker ask to take over. The other
 * instances then continue on their standbys, and the step does not reach a second node.
 */
final class BlockedSteps
{
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final WorkerPool workers;
    private final AgentCommands commands;
    private final long blockedAfterNs;
    /** By worker: its last step, the time for which that step has been seen, and the instance that is named, or 0. */
    private final long[] steps;
    private final long[] seenNs;
    private final long[] namedIds;
    private long checkedNs;

    BlockedSteps(final WorkerPool workers, final AgentCommands commands, final long standbyTimeoutNs)
    {
        this.workers = workers;
        this.commands = commands;
        blockedAfterNs = standbyTimeoutNs / 3;
        steps = new long[workers.count()];
        seenNs = new long[workers.count()];
        namedIds = new long[workers.count()];
    }

    void check(final long nowNs)
    {
        if (nowNs - checkedNs >= CHECK_NS)
        {
            // After a pause of the whole process the interval says nothing about its workers, so it is capped.
            final long countedNs = Math.min(nowNs - checkedNs, blockedAfterNs / 2);
            checkedNs = nowNs;
            for (int i = 0; i < workers.count(); i++)
            {
                check(i, workers.at(i).channel.progress(), countedNs);
            }
        }
    }

    private void check(final int worker, final WorkerProgress progress, final long elapsedNs)
    {
        final long instanceId = progress.instanceId();
        final long step = progress.steps();
        seenNs[worker] = step == steps[worker] ? seenNs[worker] + elapsedNs : 0;
        steps[worker] = step;
        final long blockedId = seenNs[worker] >= blockedAfterNs ? instanceId : 0;
        if (blockedId != namedIds[worker] && namedIds[worker] != 0)
        {
            commands.setBlocked(namedIds[worker], false);
        }
        if (blockedId != namedIds[worker] && blockedId != 0)
        {
            commands.setBlocked(blockedId, true);
        }
        namedIds[worker] = blockedId;
    }
}
