package io.muster.master.engine.area;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.HandOverEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OfferTerms;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatKeeper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.area.TransferDirectory.ARRIVING;
import static io.muster.master.engine.area.TransferDirectory.ATTEMPTS;
import static io.muster.master.engine.area.TransferDirectory.DUE_MS;
import static io.muster.master.engine.area.TransferDirectory.KEPT_IN;
import static io.muster.master.engine.area.TransferDirectory.KEPT_SEAT;
import static io.muster.master.engine.area.TransferDirectory.LEAVING;
import static io.muster.master.engine.area.TransferDirectory.PHASE;
import static io.muster.master.engine.area.TransferDirectory.RETURNING;
import static io.muster.master.engine.area.TransferDirectory.TRANSFER_ID;
import static io.muster.master.engine.area.TransferDirectory.USER;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * Carries players from one instance to another. A user is in exactly one instance throughout, and a seat in the other
 * instance is kept for it.
 * <pre>
 *   leaving ── SeatHandedOver ──► arriving ── SeatAccepted ──► done
 *                                     └── declined, or the target is lost ──► returning ── SeatAccepted ──► done
 * </pre>
 * A return is a new offer with a new fence, since the target may have loaded the documents meanwhile.
 * <p>
 * For a member of a {@link Journeys journey}, the journey keeps the seat in the target, asks the game and makes the
 * offer. This class keeps the member's state and its seat in the source, and carries out its return.
 */
final class Transfers implements SeatKeeper
{
    /** While the store is away, a last offer is repeated at this interval, at most so many times. */
    private static final long RETURN_INTERVAL_MS = 1_000;
    private static final int RETURNS_MAX = 60;

    private final HandOverEncoder handOver = new HandOverEncoder();
    private final UnsafeBuffer state = new UnsafeBuffer(0, 0);
    private final OfferTerms terms = new OfferTerms();
    private final TransferDirectory transfers;
    private final TravellerDirectory travellers;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final Layers layers;
    private final SeatAssigner seats;
    private final Parties parties;
    private final Matchmaking matchmaking;
    private final Events events;
    private final LogClock clock;

    Transfers(
        final Directories directories,
        final Layers layers,
        final AreaNeighbours neighbours,
        final Events events,
        final LogClock clock)
    {
        transfers = new TransferDirectory(directories.tables());
        travellers = new TravellerDirectory(directories);
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        this.layers = layers;
        seats = neighbours.seats();
        parties = neighbours.parties();
        matchmaking = neighbours.matchmaking();
        this.events = events;
        this.clock = clock;
    }

    TravellerDirectory travellers()
    {
        return travellers;
    }

    /** Returns the reason for which a user in an instance cannot be transferred now, or NONE. */
    RefusalCode refusalOf(final int user)
    {
        if (users.isPending(user) || recordOf(user) != NONE || travellers.of(user) != NONE)
        {
            return RefusalCode.REQUEST_PENDING;
        }

        return users.isSpectator(user) ? RefusalCode.ALREADY_SEATED :
            isMatchUndecided(instanceOf(user)) ? RefusalCode.INSTANCE_MATCHED :
            transfers.table.slab().isFull() ? RefusalCode.TRANSFERS_FULL : RefusalCode.NONE;
    }

    /** The players of a match stay until it has its result. Below the level of journeys they always stay. */
    private boolean isMatchUndecided(final int instance)
    {
        return instances.matchId(instance) != 0 && !(travellers.table.isInLevel() && matchmaking.hasResult(instance));
    }

    boolean hasRoomFor(final int count)
    {
        return transfers.table.slab().room() >= count;
    }

    boolean contains(final int user)
    {
        return recordOf(user) != NONE;
    }

    long areaOf(final long instanceId)
    {
        return layers.areaOf(instanceId);
    }

    /** Returns an id for a journey, which no transfer has. */
    long takeId()
    {
        return transfers.table.takeId();
    }

    /** Adds the transfer of a member of a journey. The table must have room. */
    void open(final int user, final long journeyId)
    {
        transfers.open(users.id(user), journeyId);
    }

    /** Moves a member that its game has handed over to its seat in the target, where it waits for the others. */
    void hold(final int user, final SeatHandedOverDecoder command, final long targetId, final int seat)
    {
        final int record = recordOf(user);
        command.wrapState(state);
        transfers.setState(record, state);
        transfers.put(record, PHASE, ARRIVING);
        keep(record, users.instanceId(user), users.seat(user));
        seats.handOver(user, instanceOf(user));
        seats.hold(user, targetId, seat);
    }

    /** Returns the id of the transfer that a user has. */
    long idOf(final int user)
    {
        return transfers.get(recordOf(user), TRANSFER_ID);
    }

    /** Returns the instance in which a seat is kept for a user, or 0. */
    long keptInstanceOf(final int user)
    {
        return contains(user) ? transfers.get(recordOf(user), KEPT_IN) : 0;
    }

    /** Returns the state of a user that was handed over, as a whole buffer that is valid until the next call. */
    DirectBuffer stateOf(final int user)
    {
        return transfers.state(recordOf(user));
    }

    /** Returns the instance in which a user is, or to which it is on its way; or 0. */
    long destinationOf(final int user)
    {
        final int record = recordOf(user);
        final int traveller = travellers.of(user);
        return travellers.isActive(traveller) ? travellers.get(traveller, TravellerDirectory.TARGET) :
            traveller == NONE && transfers.isIn(record, LEAVING) ? transfers.get(record, KEPT_IN) :
            users.instanceId(user);
    }

    /** Reserves a seat for a seated user, and asks its game to hand it over. */
    void begin(final int user, final int target)
    {
        final int record = transfers.open(users.id(user));
        keep(record, instances.id(target), instances.takeSeat(target));
        ask(user, record);
    }

    private void ask(final int user, final int record)
    {
        final long targetId = transfers.get(record, KEPT_IN);
        send(user, transfers.get(record, TRANSFER_ID), layers.areaOf(targetId), targetId, RefusalCode.NONE);
    }

    /** Sends HandOver to the game of a user. */
    void send(final int user, final long transferId, final long area, final long targetId, final RefusalCode code)
    {
        final OutboxWriter outboxes = events.outboxes();
        outboxes.send(nodes.byId(instances.nodeId(instanceOf(user))),
            handOver.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).instanceId(users.instanceId(user))
                .userId(users.id(user)).transferId(transferId).toArea(area).toInstanceId(targetId).code(code).limit());
    }

    /** Handles the reply of the game of a seated user. */
    void on(final int user, final SeatHandedOverDecoder command)
    {
        final int record = recordOf(user);
        final boolean isAwaited = record != NONE && transfers.get(record, TRANSFER_ID) == command.transferId();
        if (command.isKept() == BooleanType.TRUE)
        {
            if (isAwaited)
            {
                cancel(user, RefusalCode.TRANSFER_DECLINED);
            }

            return;
        }

        command.wrapState(state);
        if (record == NONE && transfers.table.slab().isFull())
        {
            seats.revoke(user, instanceOf(user), SeatReason.REMOVED_BY_GAME, RefusalCode.NONE, CauseText.NONE);
        }
        else
        {
            depart(user, record == NONE ? transfers.open(users.id(user)) : record, isAwaited);
        }
    }

    /** @param isAwaited false if a repeated HandOver has reached the game after the end of its transfer. */
    private void depart(final int user, final int record, final boolean isAwaited)
    {
        final long sourceId = users.instanceId(user);
        final int sourceSeat = users.seat(user);
        final long targetId = transfers.get(record, KEPT_IN);
        final int targetSeat = (int)transfers.get(record, KEPT_SEAT);
        final RefusalCode refusal = isAwaited ? refusalOfInstance(targetId) : RefusalCode.TRANSFER_DECLINED;
        transfers.setState(record, state);
        seats.handOver(user, instanceOf(user));
        if (refusal == RefusalCode.NONE)
        {
            keep(record, sourceId, sourceSeat);
            offer(user, record, targetId, targetSeat, ARRIVING);
        }
        else
        {
            refuseRequest(user, refusal);
            release(record);
            offer(user, record, sourceId, sourceSeat, RETURNING);
        }
    }

    /** Returns the reason for which an instance can neither take players nor hand them over now, or NONE. */
    RefusalCode refusalOfInstance(final long instanceId)
    {
        final int instance = instanceId == 0 ? NONE : instances.byId(instanceId);
        return instance == NONE || instances.rooms().isOver(instance) ? RefusalCode.INSTANCE_ENDED :
            nodes.byId(instances.nodeId(instance)).isSuspended() ? RefusalCode.INSTANCE_UNAVAILABLE : RefusalCode.NONE;
    }

    private void offer(final int user, final int record, final long instanceId, final int seat, final int phase)
    {
        transfers.put(record, PHASE, phase);
        users.seat(user, instanceId, seat);
        repeatOffer(user, record);
    }

    private void repeatOffer(final int user, final int record)
    {
        transfers.put(record, DUE_MS, 0);
        seats.offerTaken(user, transfers.state(record), SeatAssigner.NO_BYTES, (short)0, parties.partyIdOf(user),
            transfers.isIn(record, RETURNING) ? ArrivalKind.RETURNED : ArrivalKind.TRANSFERRED, termsOf(user));
    }

    /** The return from a journey carries the code to the game that has asked for the journey. */
    private OfferTerms termsOf(final int user)
    {
        final int traveller = travellers.of(user);
        return traveller == NONE || travellers.gameRequestId(traveller) == 0 ? OfferTerms.NONE : terms.ofReturn(
            RefusalCode.get((int)travellers.get(traveller, TravellerDirectory.CODE)),
            travellers.get(traveller, TravellerDirectory.TO_AREA),
            travellers.get(traveller, TravellerDirectory.TARGET));
    }

    /** Ends the transfer of a user that has got its seat, if there is one. */
    void onSeated(final int user)
    {
        if (recordOf(user) != NONE)
        {
            cancel(user, RefusalCode.NONE);
        }
    }

    @Override
    public void onSeatLost(final int user, final long instanceId, final SeatReason reason)
    {
        final int record = recordOf(user);
        if (reason != null && transfers.isIn(record, ARRIVING) && transfers.get(record, KEPT_IN) != 0)
        {
            final long sourceId = transfers.get(record, KEPT_IN);
            transfers.put(record, KEPT_IN, 0);
            offer(user, record, sourceId, (int)transfers.get(record, KEPT_SEAT), RETURNING);
        }
        else if (record != NONE)
        {
            if (reason != null && !transfers.isIn(record, LEAVING))
            {
                // The player has been told that a seat would follow.
                events.users().userLostTransfer(user, instanceId, reason);
            }

            cancel(user, transfers.isIn(record, LEAVING) ? RefusalCode.NOT_SEATED : RefusalCode.NONE);
        }
    }

    private void cancel(final int user, final RefusalCode code)
    {
        final int record = recordOf(user);
        refuseRequest(user, code);
        release(record);
        transfers.table.remove(record);
    }

    private void refuseRequest(final int user, final RefusalCode code)
    {
        if (code != RefusalCode.NONE && users.replies().seatRequestSeq(user) != 0)
        {
            events.users().seatRefused(user, code, CauseText.NONE);
        }
    }

    private void keep(final int record, final long instanceId, final int seat)
    {
        transfers.put(record, KEPT_IN, instanceId);
        transfers.put(record, KEPT_SEAT, seat);
    }

    private void release(final int record)
    {
        final long keptId = transfers.get(record, KEPT_IN);
        if (keptId != 0)
        {
            transfers.put(record, KEPT_IN, 0);
            seats.freeKept(instances.byId(keptId), (int)transfers.get(record, KEPT_SEAT));
        }
    }

    @Override
    public boolean keepsEmpty(final int instance)
    {
        return layers.onEmpty(instance);
    }

    @Override
    public boolean hasLastOffer(final int user)
    {
        final int record = recordOf(user);
        return transfers.isIn(record, RETURNING) ||
            transfers.isIn(record, ARRIVING) && travellers.table.isInLevel() && travellers.of(user) == NONE &&
            refusalOfInstance(transfers.get(record, KEPT_IN)) == RefusalCode.INSTANCE_ENDED;
    }

    @Override
    public boolean repeatsOffer(final int user, final RefusalCode code)
    {
        final boolean isRepeated = hasLastOffer(user) && transfers.get(recordOf(user), ATTEMPTS) < RETURNS_MAX &&
            (code == RefusalCode.STORE_AWAY || code == RefusalCode.STORE_BEHIND ||
            code == RefusalCode.SAVE_PENDING || code == RefusalCode.NO_WORLD_NODE);
        if (isRepeated)
        {
            transfers.put(recordOf(user), ATTEMPTS, transfers.get(recordOf(user), ATTEMPTS) + 1);
            transfers.put(recordOf(user), DUE_MS, clock.nowMs() + RETURN_INTERVAL_MS);
        }

        return isRepeated;
    }

    @Override
    public void onTakenOver(final int instance)
    {
        for (int user = users.firstIn(instances.id(instance)); user != NONE; user = users.nextIn(user))
        {
            if (transfers.isIn(recordOf(user), LEAVING) && travellers.of(user) == NONE)
            {
                ask(user, recordOf(user));
            }
            else if (hasLastOffer(user))
            {
                events.games().vacateSeat(user, instance, SeatReason.LEFT);
                repeatOffer(user, recordOf(user));
            }
        }
    }

    /** Frees the seats that are kept in an instance. */
    void onInstanceClosed(final int instance)
    {
        while (!transfers.isEmpty() && transfers.byKept.count(instances.id(instance)) > 0)
        {
            final int record = transfers.byKept.first(instances.id(instance));
            instances.freeSeat(instance, (int)transfers.get(record, KEPT_SEAT));
            transfers.put(record, KEPT_IN, 0);
        }
    }

    void tick()
    {
        for (int due = transfers.firstDue(clock.nowMs()); due != NONE; due = transfers.firstDue(clock.nowMs()))
        {
            repeatOffer(users.byId(transfers.get(due, USER)), due);
        }
    }

    private int recordOf(final int user)
    {
        return transfers.of(users.id(user));
    }

    private int instanceOf(final int user)
    {
        return instances.byId(users.instanceId(user));
    }
}
