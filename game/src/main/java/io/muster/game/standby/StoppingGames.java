package io.muster.game.standby;

import io.muster.game.instance.Instance;
import io.muster.game.instance.Replica;
import io.muster.game.output.StepBuffer;
import io.muster.game.saved.SaveClient;
import io.muster.node.error.ErrorCode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Saves the instances of one worker at a planned stop. The worker reads no event and no packet any more, so nothing
 * happens to a game that its saved state lacks. When only games that are over remain, the worker reads packets again,
 * so that their players get the last outputs.
 */
final class StoppingGames
{
    private static final int INSTANCES_PER_CYCLE_MAX = 64;
    /** The players get the results of their last writes before the stop, unless the store is slow. */
    private static final long OUTCOMES_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DISK_WAIT_NS = TimeUnit.SECONDS.toNanos(12);
    /** Enough for a player to reconnect. A longer wait would delay the return of the saved games. */
    private static final long LINGER_WAIT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int NAMED_MAX = 100;

    private enum StopPhase
    {
        TICKING, AWAITING_OUTCOMES, SAVING, AWAITING_DISK, LINGERING, STOPPED
    }

    private final Queue<Instance> remaining = new ArrayDeque<>();
    private final Set<Instance> unsynced = new HashSet<>();
    private final Set<Instance> lingering = new HashSet<>();
    /** The instances that end, by the rest of the sentence that names them. */
    private final Map<String, List<Long>> ended = new TreeMap<>();
    private final StandbyContext context;
    private final SaveClient saves;
    private StopPhase phase = StopPhase.TICKING;
    private long deadlineNs;

    StoppingGames(final StandbyContext context)
    {
        this.context = context;
        saves = context.disks.saves;
        remaining.addAll(context.instances.all());
    }

    /** Returns the work done. */
    int poll(final long nowNs)
    {
        final boolean isLate = nowNs - deadlineNs >= 0 || saves.channel.isFailing();
        if (phase == StopPhase.TICKING || phase == StopPhase.SAVING)
        {
            return pollRemaining(isLate, nowNs);
        }
        if (phase == StopPhase.AWAITING_OUTCOMES && (isLate || !awaitsOutcomes()))
        {
            remaining.addAll(context.instances.all());
            return become(StopPhase.SAVING, nowNs + DISK_WAIT_NS);
        }
        if (phase == StopPhase.AWAITING_DISK &&
            (isLate || unsynced.isEmpty() && context.disks.all().stream().allMatch(DiskStandby::isSynced)))
        {
            finish(nowNs);
            become(StopPhase.LINGERING, nowNs + Math.min(LINGER_WAIT_NS, deadlineNs - nowNs));
            return 1 + pollLingering(nowNs);
        }
        return isLingering() ? pollLingering(nowNs) : 0;
    }

    private int pollLingering(final long nowNs)
    {
        if (context.instances.isEmpty() || nowNs - deadlineNs >= 0)
        {
            for (final Instance instance : context.instances.all())
            {
                context.instances.startCall(instance.id());
                end(new Replica(instance, context.scratch), SeedObstacle.DISK, nowNs);
            }
            return become(StopPhase.STOPPED, nowNs);
        }
        return 0;
    }

    /** A seed follows a tick, so each game gets its next tick early. */
    private int pollRemaining(final boolean isLate, final long nowNs)
    {
        int count = 0;
        for (; count < INSTANCES_PER_CYCLE_MAX && !remaining.isEmpty() &&
            (phase == StopPhase.TICKING || isLate || saves.channel.hasRoom()); count++)
        {
            final Replica replica = new Replica(remaining.remove(), context.scratch);
            context.instances.startCall(replica.instance.id());
            if (phase == StopPhase.SAVING)
            {
                save(replica, isLate, nowNs);
            }
            else if (replica.instance.isRunning())
            {
                keepOutcomes(replica);
                replica.tickNow(nowNs);
            }
        }
        return !remaining.isEmpty() ? count : phase == StopPhase.TICKING ?
            become(StopPhase.AWAITING_OUTCOMES, nowNs + OUTCOMES_WAIT_NS) : become(StopPhase.AWAITING_DISK, deadlineNs);
    }

    private static void keepOutcomes(final Replica replica)
    {
        if (replica.accounts != null)
        {
            replica.accounts.keepOutcomes(true);
        }
    }

    private int become(final StopPhase next, final long newDeadlineNs)
    {
        phase = next;
        deadlineNs = newDeadlineNs;
        return 1;
    }

    private boolean awaitsOutcomes()
    {
        return context.instances.all().stream().filter(Instance::isRunning).map((it) -> new Replica(it, null).accounts)
            .anyMatch((accounts) -> accounts != null && accounts.awaitsOutcomes());
    }

    private void save(final Replica replica, final boolean isLate, final long nowNs)
    {
        final Instance instance = replica.instance;
        final DiskStandby disk = context.disks.settled(instance.id());
        if (disk != null && disk.flush())
        {
            return;
        }
        if (disk != null)
        {
            disk.end();
        }
        keepOutcomes(replica);
        if (!instance.isRunning() && !instance.isGone() && !context.primaries.containsKey(instance.id()))
        {
            lingering.add(instance);
            return;
        }
        final StepWriter writer = new StepWriter(new StepBuffer());
        final SeedObstacle obstacle = isLate || !instance.isRunning() ?
            SeedObstacle.DISK : context.disks.seed(replica, writer, 0, List.of());
        if (obstacle == null)
        {
            unsynced.add(instance);
            context.disks.save(replica, writer, true, false, () -> unsynced.remove(instance));
        }
        else
        {
            end(replica, obstacle, nowNs);
        }
    }

    /** Terminates a game, so that it stores what its players have won, unless its standby may continue it. */
    private void end(final Replica replica, final SeedObstacle obstacle, final long nowNs)
    {
        final Instance instance = replica.instance;
        if (context.primaries.containsKey(instance.id()))
        {
            context.leave(instance, nowNs);
            return;
        }
        if (instance.isRunning())
        {
            ended.computeIfAbsent(instance.type().name() + " that end, since " + obstacle.cause,
                (key) -> new ArrayList<>()).add(instance.id());
        }
        replica.giveUp(nowNs);
        context.instances.remove(instance);
    }

    /** A durable game can resume from any synced part, since nothing later has left. */
    private void finish(final long nowNs)
    {
        for (final Instance instance : context.instances.all())
        {
            context.instances.startCall(instance.id());
            if (unsynced.contains(instance))
            {
                context.disks.remove(instance.id());
                end(new Replica(instance, context.scratch), SeedObstacle.DISK, nowNs);
            }
            else if (!lingering.contains(instance))
            {
                context.leave(instance, nowNs);
            }
        }
        ended.forEach((sentence, ids) -> saves.channel.log(ErrorCode.GAME_NOT_SAVED.code() + " instances of " +
            sentence + ": " + ids.stream().sorted().limit(NAMED_MAX).map(String::valueOf)
            .collect(Collectors.joining(", ")) +
            (ids.size() > NAMED_MAX ? " and " + (ids.size() - NAMED_MAX) + " more" : "")));
    }

    boolean isAwaitingOutcomes()
    {
        return phase == StopPhase.AWAITING_OUTCOMES;
    }

    boolean isLingering()
    {
        return phase == StopPhase.LINGERING;
    }

    boolean isStopped()
    {
        return phase == StopPhase.STOPPED;
    }
}
