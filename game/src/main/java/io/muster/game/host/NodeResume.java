package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.InstanceMissingEncoder;
import io.muster.codecs.InstancesKeptDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResumeInstancesEncoder;
import io.muster.codecs.seat.CountedCommands;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SavedGame;
import io.muster.game.saved.SavedLink;
import io.muster.game.store.StoreChannel;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The game agent's part in resuming the saved games. While the workers restore them, the master names the instances
 * that it has kept. The agent then reports those that the node lacks, and asks for the others.
 */
final class NodeResume
{
    /** Without progress for this time, the games that are still being restored or ended are given up. */
    private static final long PROGRESS_MAX_NS = TimeUnit.SECONDS.toNanos(60);

    private enum ResumePhase
    {
        REGISTERING, LISTING, RESTORING, SENDING, AWAITING_REPLY, SETTLING, DONE
    }

    private final Map<Long, SavedGame> games = new LinkedHashMap<>();
    private final LongArrayList kept = new LongArrayList();
    private final Queue<DirectBuffer> commands = new ArrayDeque<>();
    private final SaveChannel saves;
    private final StoreChannel store;
    private ResumePhase phase;
    private volatile boolean isLinkSynced;
    private boolean isKnown;
    private long appliedCommandSeq;
    private long open = -1;
    private long progressNs;

    NodeResume(final WorkerPool workers, final HostEnvironment environment)
    {
        saves = environment.saves();
        store = environment.store();
        phase = saves.hasRecovered() ? ResumePhase.REGISTERING : ResumePhase.DONE;
        for (final SavedGame game : saves.recovered())
        {
            games.put(game.instanceId, game);
            workers.assign(game.instanceId).channel.saves().recovered.add(game);
        }
    }

    long savedIncarnation()
    {
        return phase == ResumePhase.REGISTERING ? saves.recoveredLink().incarnation() : 0;
    }

    /** True if this node saves its instances when it stops. */
    boolean hasSavedGames()
    {
        return saves.isServed();
    }

    /** Makes the saved games those of the new incarnation. The master accepts the earlier one until they resume. */
    void onRegistered(final MasterPort master)
    {
        if (saves.isServed())
        {
            saves.setLink(new SavedLink(master.protocol().incarnation(), List.of()), () -> isLinkSynced = true);
        }
        if (phase == ResumePhase.REGISTERING)
        {
            phase = ResumePhase.LISTING;
            if (saves.recoveredLink().incarnation() == 0)
            {
                onResumed();
            }
        }
    }

    /** The workers remove their saved games by themselves. */
    void onDown()
    {
        phase = phase == ResumePhase.DONE ? phase : ResumePhase.SETTLING;
    }

    void on(final InstancesKeptDecoder event)
    {
        isKnown = true;
        appliedCommandSeq = event.commandSeq();
        phase = event.isLast() == BooleanType.TRUE && phase == ResumePhase.LISTING ? ResumePhase.RESTORING : phase;
        event.instances().forEach((it) -> kept.addLong(it.instanceId()));
    }

    void onTakeOver(final long instanceId)
    {
        if (phase == ResumePhase.AWAITING_REPLY && games.containsKey(instanceId))
        {
            games.get(instanceId).fate = SavedGame.Fate.RESUME;
        }
    }

    /** Decides on the games that have not resumed. */
    void onResumed()
    {
        for (final SavedGame game : games.values())
        {
            if (game.fate == SavedGame.Fate.OPEN)
            {
                game.fate = isKnown && game.isAlone() ? SavedGame.Fate.TERMINATE : SavedGame.Fate.DISCARD;
            }
        }
        phase = phase == ResumePhase.DONE ? phase : ResumePhase.SETTLING;
    }

    /** Returns the work done. */
    int poll(final MasterPort master, final long nowNs)
    {
        final ResumePhase before = phase;
        if (phase == ResumePhase.RESTORING && isOver(true, nowNs) && (isLinkSynced || saves.isFailing()))
        {
            queueCommands();
            phase = ResumePhase.SENDING;
        }
        while (phase == ResumePhase.SENDING && master.send(commands.element(), 0, commands.element().capacity()))
        {
            commands.remove();
            phase = commands.isEmpty() ? ResumePhase.AWAITING_REPLY : phase;
        }
        if (phase == ResumePhase.SETTLING && isOver(false, nowNs))
        {
            store.endResume();
            final long resumed = games.values().stream().filter((game) -> game.fate == SavedGame.Fate.RESUME).count();
            saves.log("saved games that have resumed: " + resumed + " of " + games.size());
            phase = ResumePhase.DONE;
        }
        return phase == before ? 0 : 1;
    }

    /** True if the workers have restored all games, or else settled them, or have made no progress for long. */
    private boolean isOver(final boolean isRestoring, final long nowNs)
    {
        final long left = games.values().stream().filter((game) -> isRestoring ?
            game.restore == SavedGame.Restore.PENDING : game.restore != SavedGame.Restore.SETTLED).count();
        progressNs = left == open ? progressNs : nowNs;
        open = left;
        return left == 0 || nowNs - progressNs >= PROGRESS_MAX_NS;
    }

    /** The last commands come first, since they may end kept instances. A durable game repeats its own commands. */
    private void queueCommands()
    {
        for (final SavedLink.LastCommand last : saves.recoveredLink().commands())
        {
            final UnsafeBuffer command = new UnsafeBuffer(last.message());
            final SavedGame game = games.get(CountedCommands.instanceIdOf(command, 0));
            if (last.commandSeq() > appliedCommandSeq && (game == null || !game.isDurable))
            {
                commands.add(command);
            }
        }
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        kept.forEachOrderedLong((instanceId) ->
        {
            if (!games.containsKey(instanceId) || games.get(instanceId).restore != SavedGame.Restore.RESTORED)
            {
                new InstanceMissingEncoder().wrapAndApplyHeader(add(InstanceMissingEncoder.BLOCK_LENGTH), 0, header)
                    .instanceId(instanceId);
            }
        });
        final long unsaved = kept.stream().filter((instanceId) -> !games.containsKey(instanceId)).count();
        if (unsaved > 0)
        {
            saves.log("instances from before the restart that were not saved: " + unsaved);
        }
        new ResumeInstancesEncoder().wrapAndApplyHeader(add(ResumeInstancesEncoder.BLOCK_LENGTH), 0, header);
        open = -1;
    }

    private UnsafeBuffer add(final int blockBytes)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockBytes]);
        commands.add(command);
        return command;
    }
}
