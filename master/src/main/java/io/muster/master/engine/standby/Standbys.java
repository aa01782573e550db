package io.muster.master.engine.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.InstanceBlockedDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LocateNodeDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.PrimarySilentDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyFailedDecoder;
import io.muster.codecs.StandbyReadyDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.GameCounts;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.suspension.Suspensions;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntConsumer;

import static io.muster.master.engine.standby.StandbyDirectory.ALLOWS_FAR;
import static io.muster.master.engine.standby.StandbyDirectory.ALONE;
import static io.muster.master.engine.standby.StandbyDirectory.ATTEMPTS;
import static io.muster.master.engine.standby.StandbyDirectory.CODE;
import static io.muster.master.engine.standby.StandbyDirectory.COMMANDS;
import static io.muster.master.engine.standby.StandbyDirectory.DUE_MS;
import static io.muster.master.engine.standby.StandbyDirectory.ENDED;
import static io.muster.master.engine.standby.StandbyDirectory.EPOCH;
import static io.muster.master.engine.standby.StandbyDirectory.FORMER;
import static io.muster.master.engine.standby.StandbyDirectory.IS_WANTED;
import static io.muster.master.engine.standby.StandbyDirectory.NODE;
import static io.muster.master.engine.standby.StandbyDirectory.NONE;
import static io.muster.master.engine.standby.StandbyDirectory.PHASE;
import static io.muster.master.engine.standby.StandbyDirectory.READY;
import static io.muster.master.engine.standby.StandbyDirectory.SEEDING;
import static io.muster.master.engine.standby.StandbyDirectory.TO;

/** Gives each instance that asks for it a standby, and lets the standby take over when the primary fails. */
public final class Standbys implements Feature
{
    /** Records that one tick of the log handles. Further records that are due wait for the next tick. */
    private static final int DUE_PER_TICK_MAX = 128;

    /** The delay doubles with each failure in a row, up to this many times. */
    private static final int DOUBLINGS_MAX = 6;

    /** A standby keeps the commands of its primary until it learns that they are applied. */
    private static final int COMMANDS_PER_REPORT = 64;

    private final UnsafeBuffer region = new UnsafeBuffer(0, 0);
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final StandbyDirectory standbys;
    private final StandbyEvents events;
    private final NodeEvents nodeEvents;
    private final StandbyPlacement placement;
    private final Pairs pairs;
    private final Moves moves;
    private final GameCounts counts;
    private final SavedGames savedGames;
    private final IntConsumer endPair = this::endPair;
    private final IntConsumer takeOverWithOffers = this::takeOverWithOffers;
    private final SeatAssigner seats;
    private final Suspensions suspensions;
    private final FeatureLevel level;
    private final LogClock clock;

    public Standbys(
        final Directories directories,
        final OperationDirectory operations,
        final Events allEvents,
        final SeatAssigner seats,
        final Suspensions suspensions,
        final LogClock clock)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        level = directories.settings().level();
        counts = operations.games();
        this.seats = seats;
        this.suspensions = suspensions;
        this.clock = clock;
        nodeEvents = allEvents.nodes();
        standbys = new StandbyDirectory(directories.tables());
        events = new StandbyEvents(directories, allEvents.outboxes());
        placement = new StandbyPlacement(directories, standbys, clock);
        final DurableDirectory durables = new DurableDirectory(directories.tables());
        savedGames = new SavedGames(directories, durables, new SavedGameEvents(instances, allEvents.outboxes()), this,
            seats, suspensions, clock);
        pairs = new Pairs(directories, standbys, durables, events, seats, operations, clock);
        moves = new Moves(directories, standbys, placement, pairs, events, seats, operations, clock);
    }

    /** Returns the part that carries out the moves of operators. */
    public Moves moves()
    {
        return moves;
    }

    /** Returns the part that lets the disk of a node act as a standby. */
    public SavedGames savedGames()
    {
        return savedGames;
    }

    public void on(final Node from, final LocateNodeDecoder command)
    {
        from.setZone(Keyword.isKeyword(command.zone()) ? command.zone() : Keyword.NONE);
        command.wrapRegion(region);
        from.setRegion(region);
    }

    public void on(final Node from, final InstanceStartedDecoder command)
    {
        final int instance = instances.byId(command.instanceId());
        if (command.wantsStandby() == BooleanType.TRUE && instance != NONE &&
            instances.nodeId(instance) == from.nodeId())
        {
            final int record = standbys.open(command.instanceId());
            if (record != NONE && standbys.get(record, NODE) == 0)
            {
                standbys.put(record, IS_WANTED, 1);
                standbys.put(record, ALLOWS_FAR,
                    level.has(Capability.REGIONS) && command.allowsFarStandbyRaw() == BooleanType.TRUE.value() ? 1 : 0);
                onDue(record);
            }
            if (record == NONE || standbys.get(record, NODE) == 0)
            {
                events.runAlone(from, command.instanceId());
            }
        }
    }

    public void on(final Node from, final StandbyReadyDecoder command)
    {
        final int record = pairOf(command.instanceId(), command.epoch());
        if (record != NONE && standbys.get(record, PHASE) == SEEDING && pairs.primaryOf(record) == from)
        {
            standbys.put(record, PHASE, READY);
            standbys.put(record, COMMANDS, 0);
            standbys.put(record, CODE, 0);
            moves.trySwitch(record);
        }
    }

    public void on(final Node from, final StandbyFailedDecoder command)
    {
        final int record = pairOf(command.instanceId(), command.epoch());
        if (record != NONE && (pairs.primaryOf(record) == from || pairs.standbyOf(record) == from))
        {
            fail(record, level.codeOf(command.codeRaw(), RefusalCode.STANDBY_SILENT));
        }
    }

    public void on(final Node from, final PrimarySilentDecoder command)
    {
        final int record = pairOf(command.instanceId(), command.epoch());
        if (record != NONE && pairs.mayTakeOver(record) && pairs.standbyOf(record) == from)
        {
            final Node silent = pairs.primaryOf(record);
            pairs.takeOver(record);
            if (!silent.isSuspended() && level.has(Capability.GUARDED_TAKEOVERS))
            {
                instances.visitOnNode(silent, takeOverWithOffers);
            }
            suspensions.suspect(silent);
        }
    }

    /**
     * A suspension withdraws the offers, which may close the instance and drop its standby. But only a standby that
     * takes over releases the accounts that the primary has loaded for those offers.
     */
    private void takeOverWithOffers(final int instance)
    {
        final int record = standbys.table.find(instances.id(instance));
        if (record != NONE && seats.hasOffers(instance) && hasAbleStandby(record))
        {
            pairs.takeOver(record);
        }
    }

    private boolean hasAbleStandby(final int record)
    {
        return pairs.mayTakeOver(record) && !pairs.standbyOf(record).isSuspended();
    }

    public void on(final Node from, final InstanceBlockedDecoder command)
    {
        final int record = command.instanceId() > 0 ? standbys.table.find(command.instanceId()) : NONE;
        if (record != NONE && standbys.get(record, PHASE) == READY && pairs.primaryOf(record) == from)
        {
            standbys.put(record, CODE, command.isBlocked() == BooleanType.TRUE ? RefusalCode.GAME_BLOCKED.value() : 0);
        }
    }

    private int pairOf(final long instanceId, final long epoch)
    {
        final int record = standbys.table.find(instanceId);
        return record != NONE && standbys.get(record, NODE) != 0 && standbys.get(record, EPOCH) == epoch ?
            record : NONE;
    }

    /**
     * Counts a command that a standby would repeat after a takeover.
     *
     * @return false if the sender is a former primary, whose command must be ignored for that reason.
     */
    public boolean admit(final Node from, final long instanceId)
    {
        final int record = standbys.table.find(instanceId);
        if (record == NONE || from.kind() != NodeKind.GAME)
        {
            return true;
        }
        if (standbys.get(record, PHASE) == ENDED || pairs.primaryOf(record) != from)
        {
            return standbys.get(record, PHASE) == ENDED && standbys.get(record, FORMER) != from.nodeId();
        }
        if (standbys.get(record, PHASE) == READY)
        {
            final long count = standbys.get(record, COMMANDS) + 1;
            standbys.put(record, COMMANDS, count);
            if (count % COMMANDS_PER_REPORT == 0)
            {
                events.commandsCounted(pairs.standbyOf(record), instanceId, count);
            }
        }
        return true;
    }

    /** Handles the last command of a former primary about its instance. */
    public void onDropped(final Node from, final long instanceId)
    {
        final int record = standbys.table.find(instanceId);
        if (record != NONE && standbys.get(record, FORMER) == from.nodeId())
        {
            forgetFormer(record);
        }
    }

    private void forgetFormer(final int record)
    {
        standbys.put(record, FORMER, 0);
        standbys.removeIfIdle(record);
    }

    /** Handles an instance whose node is down. Without a standby that may take over, the instance is lost. */
    public void onPrimaryLost(final int instance)
    {
        final int record = standbys.table.find(instances.id(instance));
        if (record != NONE && pairs.mayTakeOver(record))
        {
            pairs.takeOver(record);
        }
        else
        {
            seats.closeLost(instance);
        }
    }

    /** Ends all pairs of a node that stops. A standby elsewhere takes over if it can, since its node keeps running. */
    void endPairsOf(final Node node)
    {
        counts.onStop(node);
        while (standbys.byNode.count(node.nodeId()) > 0)
        {
            fail(standbys.byNode.first(node.nodeId()), RefusalCode.NODE_DRAINING);
        }
        instances.visitOnNode(node, endPair);
    }

    private void endPair(final int instance)
    {
        final int record = standbys.table.find(instances.id(instance));
        if (record != NONE && hasAbleStandby(record))
        {
            pairs.takeOver(record);
        }
        else if (record != NONE)
        {
            pairs.unpair(record, Pairs.RETRY_MS);
        }
    }

    /** Continues an instance from the disk of its own node. A standby from before the restart is out of date then. */
    void resume(final int instance, final long commandCount)
    {
        final int record = standbys.table.find(instances.id(instance));
        if (record != NONE)
        {
            pairs.unpair(record, Pairs.RETRY_MS);
        }
        events.takeOver(nodes.byId(instances.nodeId(instance)), instances.id(instance), commandCount);
        seats.onTakenOver(instance);
    }

    /** Handles a node whose saved games have all resumed or ended. */
    void onResumed(final Node node)
    {
        counts.release(node);
    }

    /** Game nodes learn of each other only in pairs, but each must close its connection to a lost node. */
    @Override
    public void onNodeLost(final Node lost)
    {
        if (lost.kind() != NodeKind.GAME || !standbys.table.isInLevel())
        {
            return;
        }
        if (lost.load() == 0)
        {
            counts.release(lost);
        }
        while (standbys.byNode.count(lost.nodeId()) > 0)
        {
            fail(standbys.byNode.first(lost.nodeId()), RefusalCode.GAME_NODE_LOST);
        }
        while (standbys.byFormer.count(lost.nodeId()) > 0)
        {
            forgetFormer(standbys.byFormer.first(lost.nodeId()));
        }
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.kind() == NodeKind.GAME)
            {
                nodeEvents.nodeGone(node, lost);
            }
        }
    }

    @Override
    public void onDrainChanged(final Node node)
    {
        while (node.isDraining() && standbys.byNode.count(node.nodeId()) > 0)
        {
            fail(standbys.byNode.first(node.nodeId()), RefusalCode.NODE_DRAINING);
        }
    }

    @Override
    public void onInstanceClosed(final int instance)
    {
        final int record = standbys.table.find(instances.id(instance));
        if (record != NONE)
        {
            pairs.close(record);
        }
        savedGames.onInstanceClosed(instance);
    }

    @Override
    public void tick()
    {
        if (!standbys.table.isInLevel())
        {
            return;
        }
        savedGames.tick();
        moves.tick();
        for (int i = 0; i < DUE_PER_TICK_MAX && standbys.firstDue(clock.nowMs()) != NONE; i++)
        {
            onDue(standbys.firstDue(clock.nowMs()));
        }
    }

    private void onDue(final int record)
    {
        standbys.put(record, DUE_MS, 0);
        if (standbys.get(record, PHASE) != ALONE)
        {
            moves.trySwitch(record);
        }
        else if (!instances.rooms().isOver(pairs.instanceOf(record)))
        {
            final Node standby = pairs.primaryOf(record).isSuspended() ? null :
                placement.find(pairs.instanceOf(record), Math.max(0, standbys.get(record, TO)),
                pairs.isMoving(record) || standbys.get(record, ALLOWS_FAR) != 0);
            if (standby == null)
            {
                fail(record, RefusalCode.NO_OTHER_NODE);
            }
            else
            {
                pairs.pair(record, standby);
            }
        }
    }

    /** Only a failure of the game or its data delays the next attempts further. */
    private void fail(final int record, final RefusalCode code)
    {
        final boolean isOfGame = switch (code)
        {
            case NO_OTHER_NODE, STANDBY_SILENT, GAME_NODE_LOST, NODE_DRAINING -> false;
            default -> true;
        };
        final long attempts = Math.min(DOUBLINGS_MAX, standbys.get(record, ATTEMPTS) + (isOfGame ? 1 : 0));
        standbys.put(record, ATTEMPTS, attempts);
        standbys.put(record, CODE, code.value());
        pairs.unpair(record, isOfGame ? Pairs.RETRY_MS << attempts - 1 : Pairs.RETRY_MS);
        moves.onFailed(record, code, isOfGame);
    }
}
