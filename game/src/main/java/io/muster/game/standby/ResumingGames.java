package io.muster.game.standby;

import io.muster.codecs.RefusalCode;
import io.muster.game.instance.Instance;
import io.muster.game.saved.SaveClient;
import io.muster.game.saved.SavedGame;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogText;
import io.muster.node.log.NodeLog;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The saved games of one worker, from the start of the node until the master has decided on each. */
final class ResumingGames
{
    /** A durable game repeats up to a minute of steps, and the watchdog must see progress meanwhile. */
    private static final int STEPS_PER_CYCLE_MAX = 32;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Long, WaitingGame> waiting = new LinkedHashMap<>();
    private final StandbyContext context;
    private final SaveClient saves;
    /** The game that was served last, or null. */
    private WaitingGame current;

    private record WaitingGame(SavedGame saved, InstanceCopy copy)
    {
    }

    ResumingGames(final StandbyContext context)
    {
        this.context = context;
        saves = context.disks.saves;
    }

    boolean isEmpty()
    {
        return waiting.isEmpty() && saves.recovered.isEmpty();
    }

    /** Returns the time until the next {@link #poll}. The wait for the master can take seconds, and needs no core. */
    long untilPollNs()
    {
        return saves.recovered.isEmpty() ? POLL_NS : 0;
    }

    boolean contains(final long instanceId)
    {
        return waiting.containsKey(instanceId) ||
            saves.recovered.stream().anyMatch((it) -> it.instanceId == instanceId);
    }

    /** Returns the copy of a saved game, or null. */
    InstanceCopy copyOf(final long instanceId)
    {
        return waiting.isEmpty() || !waiting.containsKey(instanceId) ? null : waiting.get(instanceId).copy;
    }

    /** Takes the next step in restoring or ending one game. Returns the work done. */
    int poll(final long nowNs)
    {
        if (!saves.recovered.isEmpty() && !isRestoring(current))
        {
            current = read(saves.recovered.remove());
        }
        if (isRestoring(current))
        {
            restore(current);
            return 1;
        }
        for (final WaitingGame game : waiting.values())
        {
            if (advance(game, nowNs))
            {
                current = isRestoring(game) ? game : null;
                return 1;
            }
        }
        return 0;
    }

    private static boolean isRestoring(final WaitingGame game)
    {
        return game != null && game.saved.restore == SavedGame.Restore.PENDING && !game.copy.follower.isLoading();
    }

    /** Returns false if the game waits for its loader or for the master. */
    private boolean advance(final WaitingGame game, final long nowNs)
    {
        if (game.saved.fate == SavedGame.Fate.DISCARD)
        {
            discard(game.saved.instanceId, "the master has given the instance up, or to another node");
        }
        else if (isRestoring(game))
        {
            restore(game);
        }
        else if (game.saved.fate == SavedGame.Fate.TERMINATE && game.saved.restore == SavedGame.Restore.RESTORED)
        {
            terminate(game, nowNs);
        }
        else
        {
            return false;
        }
        return true;
    }

    private WaitingGame read(final SavedGame saved)
    {
        final InstanceCopy copy = new InstanceCopy(saved.instanceId, context, true);
        saved.takeSteps().forEach((steps) -> copy.stream.appendBytes(new UnsafeBuffer(steps), 0, steps.length));
        waiting.put(saved.instanceId, new WaitingGame(saved, copy));
        return waiting.get(saved.instanceId);
    }

    private void restore(final WaitingGame game)
    {
        final Follower follower = game.copy.follower;
        final RefusalCode code = game.copy.applySteps(STEPS_PER_CYCLE_MAX);
        if (code != RefusalCode.NONE || follower.isDiverged)
        {
            discard(game.saved.instanceId, causeOf(code));
        }
        else if (game.copy.stream.size() == 0)
        {
            if (follower.replica.accounts != null && follower.replica.accounts.lacksSpool())
            {
                discard(game.saved.instanceId, "the spool of its accounts is missing");
                return;
            }
            game.saved.restore = SavedGame.Restore.RESTORED;
        }
    }

    private static String causeOf(final RefusalCode code)
    {
        return switch (code)
        {
            case NONE -> "the game is not deterministic, or its snapshot is not complete";
            case GAME_TYPE_UNKNOWN, GAME_VERSION_MISSING -> "the node lacks its version of the game, or of its data";
            case INSTANCE_NOT_STARTED -> "the game has failed to load";
            case SNAPSHOT_MISSING -> "the game has failed to restore its snapshot";
            case GAME_NODES_FULL -> "the node has too little memory; see game.bufferMax";
            default -> "this release cannot read it";
        };
    }

    /** Continues a saved game. Returns false if there is none. */
    boolean resume(final long instanceId, final long appliedCommands, final long nowNs)
    {
        final WaitingGame game = waiting.get(instanceId);
        if (game == null || game.saved.restore != SavedGame.Restore.RESTORED)
        {
            return false;
        }
        final DiskStandby disk = context.disks.onResumed(game.copy.takeOver(nowNs), appliedCommands);
        disk.returning = new ReturningPlayers(disk.replica, game.copy.attached);
        game.copy.reconcile(appliedCommands, nowNs);
        context.host.counters().instancesResumed.increment();
        settle(game);
        return true;
    }

    private void terminate(final WaitingGame game, final long nowNs)
    {
        final Instance instance = game.copy.takeOver(nowNs);
        if (instance.isRunning())
        {
            report(game, "its players have left, or the node was away for longer than master.reclaim");
        }
        instance.stop(nowNs);
        context.instances.remove(instance);
        context.disks.removeAfterWrites(game.copy.follower.replica);
        settle(game);
    }

    /** Removes a saved game without a call of its game, if there is one. */
    void discard(final long instanceId, final String cause)
    {
        final WaitingGame game = waiting.get(instanceId);
        if (game != null)
        {
            report(game, cause);
            game.copy.follower.drop();
            context.disks.remove(instanceId);
            context.host.master().instanceRemoved(instanceId);
            settle(game);
        }
    }

    /** Frees all copies. @param keepsSaved true if the node stops, so that its next start may still resume them. */
    void dropAll(final boolean keepsSaved)
    {
        while (!saves.recovered.isEmpty())
        {
            read(saves.recovered.remove());
        }
        for (final WaitingGame game : List.copyOf(waiting.values()))
        {
            if (keepsSaved)
            {
                game.copy.follower.drop();
                settle(game);
            }
            else
            {
                discard(game.saved.instanceId, "the node has lost its registration");
            }
        }
    }

    private void settle(final WaitingGame game)
    {
        waiting.remove(game.saved.instanceId);
        current = null;
        game.saved.restore = SavedGame.Restore.SETTLED;
    }

    private void report(final WaitingGame game, final String cause)
    {
        final Follower follower = game.copy.follower;
        final String sentence = ErrorCode.GAME_NOT_RESUMED.code() + " instance " + game.saved.instanceId +
            (follower.wheel == null ? "" : " of " + follower.wheel.type().name()) + " does not resume, since " +
            LogText.lineOf(cause);
        context.host.counters().instancesNotResumed.increment();
        saves.channel.log(follower.failure() == null ? sentence : NodeLog.withTrace(sentence, follower.failure()));
    }
}
