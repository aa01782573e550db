package io.muster.master.engine.standby;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.seat.SeatAssigner;

import java.util.function.IntConsumer;

import static io.muster.master.engine.standby.StandbyDirectory.ATTEMPTS;
import static io.muster.master.engine.standby.StandbyDirectory.DUE_MS;
import static io.muster.master.engine.standby.StandbyDirectory.ID;
import static io.muster.master.engine.standby.StandbyDirectory.IS_WANTED;
import static io.muster.master.engine.standby.StandbyDirectory.MOVE;
import static io.muster.master.engine.standby.StandbyDirectory.NODE;
import static io.muster.master.engine.standby.StandbyDirectory.NONE;
import static io.muster.master.engine.standby.StandbyDirectory.PHASE;
import static io.muster.master.engine.standby.StandbyDirectory.READY;
import static io.muster.master.engine.standby.StandbyDirectory.TO;

/** Moves instances for operators: a move is a takeover by a standby on the target, while the primary still runs. */
public final class Moves
{
    /** Instances that one drain moves at a time. */
    static final int AT_A_TIME_MAX = 8;

    /** The value of {@link StandbyDirectory#TO} for an instance that its drain cannot move. */
    private static final int STAYS = -1;

    /** The ticks of the log for which a switch waits for the game's replies to offers. Later they are withdrawn. */
    private static final int OFFER_TICKS_MAX = 20;

    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final StandbyDirectory standbys;
    private final StandbyPlacement placement;
    private final Pairs pairs;
    private final StandbyEvents events;
    private final SeatAssigner seats;
    private final OperationDirectory operations;
    private final LogClock clock;
    private final IntConsumer drain = this::drain;

    /** The drain whose instances are being visited, and the number of its moves so far. */
    private long drainId;
    private int moving;

    Moves(
        final Directories directories,
        final StandbyDirectory standbys,
        final StandbyPlacement placement,
        final Pairs pairs,
        final StandbyEvents events,
        final SeatAssigner seats,
        final OperationDirectory operations,
        final LogClock clock)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        this.standbys = standbys;
        this.placement = placement;
        this.pairs = pairs;
        this.events = events;
        this.seats = seats;
        this.operations = operations;
        this.clock = clock;
    }

    /**
     * Begins the operation that moves one instance. A repeated request changes nothing.
     *
     * @param toNodeId 0 for any other node.
     * @return the reason for which the move is refused, or NONE.
     */
    public RefusalCode begin(final long operationId, final long instanceId, final int toNodeId)
    {
        final int instance = instances.byId(instanceId);
        if (instance == NONE || !instances.isRunning(instance) || instances.rooms().isOver(instance))
        {
            return instance != NONE && instances.isRunning(instance) ?
                RefusalCode.INSTANCE_ENDED : RefusalCode.INSTANCE_UNKNOWN;
        }
        final int known = standbys.table.find(instanceId);
        if (known != NONE && pairs.isMoving(known) && isWanted(known))
        {
            return standbys.get(known, MOVE) == operationId ? RefusalCode.NONE : RefusalCode.OPERATION_RUNNING;
        }
        final boolean isOnTarget = known != NONE && standbys.get(known, NODE) != 0 &&
            (toNodeId == 0 || standbys.get(known, NODE) == toNodeId);
        final RefusalCode code = isOnTarget ? RefusalCode.NONE :
            toNodeId != 0 ? placement.refusalOf(instance, nodes.byId(toNodeId)) :
            placement.find(instance, 0, true) == null ? RefusalCode.NO_OTHER_NODE : RefusalCode.NONE;
        return code != RefusalCode.NONE || start(standbys.open(instanceId), operationId, toNodeId) ?
            code : RefusalCode.INSTANCES_FULL;
    }

    private boolean start(final int record, final long operationId, final int toNodeId)
    {
        if (record != NONE)
        {
            standbys.put(record, MOVE, operationId);
            standbys.put(record, TO, toNodeId);
            standbys.put(record, ATTEMPTS, 0);
            standbys.put(record, DUE_MS, clock.nowMs());
            if (toNodeId != 0 && standbys.get(record, NODE) != toNodeId)
            {
                pairs.unpair(record, 0);
            }
        }
        return record != NONE;
    }

    /** Switches an instance that is moving and whose standby is ready, as soon as no user waits for a seat. */
    void trySwitch(final int record)
    {
        if (!pairs.isMoving(record) || standbys.get(record, PHASE) != READY)
        {
            return;
        }
        final long waited = standbys.get(record, ATTEMPTS);
        if (!isWanted(record))
        {
            stop(record);
        }
        else if (seats.hasOffers(pairs.instanceOf(record)) && waited < OFFER_TICKS_MAX ||
            pairs.standbyOf(record).isSuspended() || !pairs.mayTakeOver(record))
        {
            standbys.put(record, ATTEMPTS, Math.min(OFFER_TICKS_MAX, waited + 1));
            standbys.put(record, DUE_MS, clock.nowMs() + 1);
        }
        else
        {
            pairs.takeOver(record);
        }
    }

    /** False if the operation was cancelled, or is past its deadline. */
    private boolean isWanted(final int record)
    {
        return operations.isRunning(standbys.get(record, MOVE));
    }

    /**
     * Handles a pair that has ended. A drain tries again if the failure may pass. Otherwise it waits for the end of the
     * game, as a drain without moves does.
     */
    void onFailed(final int record, final RefusalCode code, final boolean isOfGame)
    {
        if (!pairs.isMoving(record))
        {
            return;
        }
        final long operationId = standbys.get(record, MOVE);
        final boolean isDrain = pairs.primaryOf(record).drainId() == operationId;
        final boolean mayPass = isDrain ? !isOfGame : code == RefusalCode.NO_OTHER_NODE;
        if (mayPass && isWanted(record) && placement.hasCandidate(pairs.instanceOf(record), standbys.get(record, TO)))
        {
            return;
        }
        if (isDrain)
        {
            standbys.put(record, TO, STAYS);
            standbys.put(record, DUE_MS, standbys.get(record, IS_WANTED) == 0 ? 0 : standbys.get(record, DUE_MS));
            events.announceStop(pairs.primaryOf(record), standbys.get(record, ID));
        }
        else
        {
            operations.endMove(operationId, code, clock);
            stop(record);
        }
    }

    /** Forgets a move. Only a game that asks for a standby keeps it. */
    private void stop(final int record)
    {
        standbys.put(record, MOVE, 0);
        standbys.put(record, TO, 0);
        if (standbys.get(record, IS_WANTED) == 0)
        {
            pairs.unpair(record, 0);
            standbys.removeIfIdle(record);
        }
    }

    /** Starts the next moves of each drain, the oldest instances first. */
    void tick()
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.movesInstances() && operations.isRunning(node.drainId()))
            {
                drainId = node.drainId();
                moving = 0;
                instances.visitOnNode(node, drain);
            }
        }
    }

    private void drain(final int instance)
    {
        if (moving == AT_A_TIME_MAX || !instances.isRunning(instance) || instances.rooms().isOver(instance))
        {
            return;
        }
        final int record = standbys.open(instances.id(instance));
        if (record != NONE && standbys.get(record, MOVE) != drainId && !(pairs.isMoving(record) && isWanted(record)))
        {
            start(record, drainId, 0);
        }
        moving += record != NONE && pairs.isMoving(record) ? 1 : 0;
    }
}
