package io.muster.master.engine.standby;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.seat.SeatAssigner;

import static io.muster.master.engine.standby.StandbyDirectory.ALONE;
import static io.muster.master.engine.standby.StandbyDirectory.ATTEMPTS;
import static io.muster.master.engine.standby.StandbyDirectory.CODE;
import static io.muster.master.engine.standby.StandbyDirectory.COMMANDS;
import static io.muster.master.engine.standby.StandbyDirectory.DUE_MS;
import static io.muster.master.engine.standby.StandbyDirectory.ENDED;
import static io.muster.master.engine.standby.StandbyDirectory.EPOCH;
import static io.muster.master.engine.standby.StandbyDirectory.FORMER;
import static io.muster.master.engine.standby.StandbyDirectory.ID;
import static io.muster.master.engine.standby.StandbyDirectory.IS_WANTED;
import static io.muster.master.engine.standby.StandbyDirectory.MOVE;
import static io.muster.master.engine.standby.StandbyDirectory.NODE;
import static io.muster.master.engine.standby.StandbyDirectory.PHASE;
import static io.muster.master.engine.standby.StandbyDirectory.READY;
import static io.muster.master.engine.standby.StandbyDirectory.SEEDING;
import static io.muster.master.engine.standby.StandbyDirectory.TO;

/**
 * Changes the roles of the two nodes of an instance.
 * <pre>
 *   alone ── pair ──► seeding ── StandbyReady ──► ready ── takeOver ──► alone, on the other node
 *     ▲──────────────── unpair ─────────────────────┘
 * </pre>
 * From StandbyReady on, the primary releases nothing that its standby lacks, until it is told of {@link #unpair}. The
 * log orders that and {@link #takeOver}, and only one of the two happens in an epoch.
 */
final class Pairs
{
    /** The delay of a new standby after a takeover. A game that has killed its node must not reach a third node. */
    static final long RETRY_MS = 1_000;

    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final StandbyDirectory standbys;
    private final DurableDirectory durables;
    private final StandbyEvents events;
    private final SeatAssigner seats;
    private final OperationDirectory operations;
    private final LogClock clock;

    Pairs(
        final Directories directories,
        final StandbyDirectory standbys,
        final DurableDirectory durables,
        final StandbyEvents events,
        final SeatAssigner seats,
        final OperationDirectory operations,
        final LogClock clock)
    {
        nodes = directories.nodes();
        instances = directories.instances();
        this.standbys = standbys;
        this.durables = durables;
        this.events = events;
        this.seats = seats;
        this.operations = operations;
        this.clock = clock;
    }

    void pair(final int record, final Node standby)
    {
        final long epoch = standbys.table.takeId();
        standbys.put(record, EPOCH, epoch);
        standbys.put(record, NODE, standby.nodeId());
        standbys.put(record, PHASE, SEEDING);
        standbys.put(record, DUE_MS, 0);
        events.pair(primaryOf(record), standby, standbys.get(record, ID), epoch);
    }

    /** Ends the pair of an instance, if it has a standby. The next attempt follows after a delay. */
    void unpair(final int record, final long delayMs)
    {
        if (standbys.get(record, NODE) != 0)
        {
            events.drop(standbyOf(record), standbys.get(record, ID), false);
            events.runAlone(primaryOf(record), standbys.get(record, ID));
        }
        becomeAlone(record, delayMs);
    }

    private void becomeAlone(final int record, final long delayMs)
    {
        final boolean needsStandby = standbys.get(record, IS_WANTED) != 0 || isMoving(record);
        standbys.put(record, NODE, 0);
        standbys.put(record, PHASE, ALONE);
        standbys.put(record, DUE_MS, needsStandby ? clock.nowMs() + delayMs : 0);
    }

    /** True if the standby is ready, and would not repeat a step that has blocked the primary. */
    boolean mayTakeOver(final int record)
    {
        return standbys.get(record, PHASE) == READY && standbys.get(record, CODE) != RefusalCode.GAME_BLOCKED.value();
    }

    /**
     * Makes the standby the primary. Offers are withdrawn last, since the former primary may have had them alone. The
     * record may be gone afterwards.
     */
    void takeOver(final int record)
    {
        final long instanceId = standbys.get(record, ID);
        final int instance = instanceOf(record);
        final Node former = primaryOf(record);
        final Node standby = standbyOf(record);
        operations.endMove(standbys.get(record, MOVE), RefusalCode.NONE, clock);
        operations.games().onMoved(former);
        durables.remove(instance);
        instances.move(instance, standby);
        standbys.put(record, FORMER, former.isUp() ? former.nodeId() : standbys.get(record, FORMER));
        standbys.put(record, MOVE, 0);
        standbys.put(record, TO, 0);
        standbys.put(record, ATTEMPTS, 0);
        becomeAlone(record, RETRY_MS);
        events.drop(former, instanceId, true);
        events.takeOver(standby, instanceId, standbys.get(record, COMMANDS));
        standbys.removeIfIdle(record);
        seats.onTakenOver(instance);
    }

    /**
     * Ends the pair of an instance that is removed. The primary is told too, since it may hold replies to late packets.
     * The record stays until a former primary has replied.
     */
    void close(final int record)
    {
        operations.endMove(standbys.get(record, MOVE), RefusalCode.INSTANCE_ENDED, clock);
        standbys.put(record, MOVE, 0);
        standbys.put(record, IS_WANTED, 0);
        unpair(record, 0);
        standbys.put(record, PHASE, ENDED);
        standbys.removeIfIdle(record);
    }

    /** True if an operation moves the instance, and has not given up. */
    boolean isMoving(final int record)
    {
        return standbys.get(record, MOVE) != 0 && standbys.get(record, TO) >= 0;
    }

    int instanceOf(final int record)
    {
        return instances.byId(standbys.get(record, ID));
    }

    Node primaryOf(final int record)
    {
        return nodes.byId(instances.nodeId(instanceOf(record)));
    }

    /** Returns the node of the standby, or null. */
    Node standbyOf(final int record)
    {
        return nodes.byId((int)standbys.get(record, NODE));
    }
}
