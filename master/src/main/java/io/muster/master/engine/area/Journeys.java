package io.muster.master.engine.area;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.AttributesMessageEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.OfferTerms;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.JourneyKeeper;
import io.muster.master.engine.seat.JourneyOrigin;
import io.muster.master.engine.seat.SeatAssigner;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

import static io.muster.master.engine.area.TravellerDirectory.ARRIVING;
import static io.muster.master.engine.area.TravellerDirectory.CODE;
import static io.muster.master.engine.area.TravellerDirectory.DUE_MS;
import static io.muster.master.engine.area.TravellerDirectory.FAILED;
import static io.muster.master.engine.area.TravellerDirectory.IS_CANCELLED;
import static io.muster.master.engine.area.TravellerDirectory.JOURNEY;
import static io.muster.master.engine.area.TravellerDirectory.LEAVING;
import static io.muster.master.engine.area.TravellerDirectory.PARTY;
import static io.muster.master.engine.area.TravellerDirectory.PHASE;
import static io.muster.master.engine.area.TravellerDirectory.READY;
import static io.muster.master.engine.area.TravellerDirectory.REQUEST;
import static io.muster.master.engine.area.TravellerDirectory.SEAT;
import static io.muster.master.engine.area.TravellerDirectory.TARGET;
import static io.muster.master.engine.area.TravellerDirectory.TEAM;
import static io.muster.master.engine.area.TravellerDirectory.TO_AREA;
import static io.muster.master.engine.area.TravellerDirectory.WAITING;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * Takes several users to one instance, all or none. Each member has no seat, or plays in a source that it leaves by a
 * transfer. A seat in the target is reserved for each member from the start.
 * <pre>
 *   waiting ── the target runs ──► leaving ── SeatHandedOver ──► ready
 *   ready ── all members are ready ──► arriving ── SeatAccepted for all ──► done
 * </pre>
 * Members play on while they wait. A member without a seat skips the second phase. A member that is ready is in the
 * target, but the game gets the offers only together, so that it can decline them before anybody joins.
 * <p>
 * A failure in any phase frees all seats in the target, and the members that have left return to their sources. The
 * record of such a member stays until its transfer has ended, since the return carries the code to its game. A logout
 * in the last phase is no failure, but waits for the end of the journey.
 */
final class Journeys implements JourneyKeeper
{
    /** The time that sources and clients have for the hand-over. The members that have left wait without a game. */
    static final long LEAVING_MAX_MS = 5_000;

    /** The state and the attributes of a matched player share this room in an offer. */
    private static final int OFFERED_BYTES_MAX = AttributesMessageEncoder.lengthMaxValue();

    private final IntArrayList arriving = new IntArrayList(GameOffer.SEATS_MAX, NONE);
    private final IntArrayList listed = new IntArrayList();
    private final IntArrayList mates = new IntArrayList();
    private final OfferTerms terms = new OfferTerms();
    private final TravellerDirectory travellers;
    private final Directories directories;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final Transfers transfers;
    private final JourneyEvents events;
    private final Creations creations;
    private final AreaNeighbours neighbours;
    private final SeatAssigner seats;
    private final LogClock clock;

    // Of the journey that is being begun.
    private JourneyOrigin origin;
    private long journeyId;
    private int target;

    /** The user that is being removed and the instance that is being closed, during a failure; or NONE. */
    private int goneUser = NONE;
    private int closing = NONE;

    Journeys(
        final Directories directories,
        final Transfers transfers,
        final JourneyEvents events,
        final Creations creations,
        final AreaNeighbours neighbours,
        final LogClock clock)
    {
        this.directories = directories;
        users = directories.users();
        instances = directories.instances();
        travellers = transfers.travellers();
        this.transfers = transfers;
        this.events = events;
        this.creations = creations;
        this.neighbours = neighbours;
        seats = neighbours.seats();
        this.clock = clock;
    }

    @Override
    public RefusalCode refusalOfMember(final int user)
    {
        if (users.instanceId(user) == 0)
        {
            return RefusalCode.NONE;
        }

        return users.isPending(user) ? RefusalCode.REQUEST_PENDING :
            directories.keepsTicket(user) ? refusalOfLeaving(user) : RefusalCode.ALREADY_SEATED;
    }

    /** Returns the reason for which a user in an instance cannot begin a journey now, or NONE. */
    RefusalCode refusalOfLeaving(final int user)
    {
        final RefusalCode refusal = transfers.refusalOf(user);
        return refusal != RefusalCode.NONE ? refusal : transfers.refusalOfInstance(users.instanceId(user));
    }

    @Override
    public boolean hasRoomFor(final int members)
    {
        return travellers.table.slab().room() >= members && transfers.hasRoomFor(members);
    }

    @Override
    public boolean hasMateIn(final int user, final long instanceId)
    {
        // A party that comes home during a release must meet, although its first member is not seated yet.
        final boolean isLayer = transfers.areaOf(instanceId) != Keyword.NONE;
        boolean hasMate = false;
        neighbours.parties().listOthers(user, mates);
        for (int i = 0; i < mates.size() && travellers.table.isInLevel(); i++)
        {
            final int mate = mates.getInt(i);
            hasMate |= !users.isSpectator(mate) && (users.instanceId(mate) == instanceId && users.isSeated(mate) ||
                isLayer && transfers.destinationOf(mate) == instanceId);
        }
        return hasMate;
    }

    @Override
    public void begin(final JourneyOrigin newOrigin, final int newTarget)
    {
        origin = newOrigin;
        target = newTarget;
        journeyId = transfers.takeId();
    }

    @Override
    public int add(
        final int user, final DirectBuffer joinData, final DirectBuffer ticket, final short team, final long partyId)
    {
        final int seat = instances.takeSeat(target);
        final int record = travellers.add(user, origin, joinData, ticket);
        travellers.put(record, JOURNEY, journeyId);
        travellers.put(record, TARGET, instances.id(target));
        travellers.put(record, TO_AREA, transfers.areaOf(instances.id(target)));
        travellers.put(record, SEAT, seat);
        travellers.put(record, TEAM, team);
        travellers.put(record, PARTY, partyId);
        if (users.instanceId(user) == 0)
        {
            seats.hold(user, instances.id(target), seat);
        }
        return seat;
    }

    /** Notes the request of a game or the key of a service for a member that was just added. */
    void setRequest(final int user, final long requestId)
    {
        travellers.put(travellers.of(user), REQUEST, requestId);
    }

    /** True if a user is on the journey that an instance has asked for with a request. */
    boolean isSentBy(final int user, final long sourceId, final long requestId)
    {
        final int record = travellers.of(user);
        return travellers.isActive(record) && travellers.gameRequestId(record) == requestId &&
            (isInTarget(record) ? transfers.keptInstanceOf(user) : users.instanceId(user)) == sourceId;
    }

    JourneyEvents events()
    {
        return events;
    }

    @Override
    public void depart()
    {
        if (instances.isRunning(target))
        {
            leave(travellers.byJourney.first(journeyId));
        }
    }

    @Override
    public void onRunning(final int instance)
    {
        for (int record = firstTo(instance, true); record != NONE; record = firstTo(instance, true))
        {
            leave(firstWith(record));
        }
    }

    /** Returns a member of a journey to an instance, or NONE. */
    private int firstTo(final int instance, final boolean mustWait)
    {
        int record = travellers.isEmpty() ? NONE : travellers.byTarget.first(instances.id(instance));
        while (record != NONE && !(mustWait ? travellers.isIn(record, WAITING) : travellers.isActive(record)))
        {
            record = travellers.byTarget.next(record);
        }
        return record;
    }

    private int firstWith(final int record)
    {
        return travellers.byJourney.first(travellers.get(record, JOURNEY));
    }

    private int next(final int record)
    {
        return travellers.byJourney.next(record);
    }

    private boolean isInTarget(final int record)
    {
        return users.instanceId(travellers.user(record)) == travellers.get(record, TARGET);
    }

    /** Asks the sources of a journey whose target runs, unless a member cannot leave any more. */
    private void leave(final int first)
    {
        if (failsBeforeLeaving(first))
        {
            return;
        }

        for (int record = first; record != NONE; record = next(record))
        {
            travellers.put(record, PHASE, isInTarget(record) ? READY : LEAVING);
            if (!isInTarget(record))
            {
                travellers.put(record, DUE_MS, clock.nowMs() + LEAVING_MAX_MS);
                transfers.open(travellers.user(record), travellers.get(record, JOURNEY));
            }
        }
        for (int record = first; record != NONE; record = next(record))
        {
            if (events.isFirstInSource(record))
            {
                events.handOver(record, RefusalCode.NONE, 0);
            }
        }
        offerIfReady(first);
    }

    private boolean failsBeforeLeaving(final int first)
    {
        for (int record = first; record != NONE; record = next(record))
        {
            final int user = travellers.user(record);
            final RefusalCode refusal = users.isAbsent(user) && !mayBeAbsent(record) ? RefusalCode.USER_DETACHED :
                transfers.refusalOfInstance(users.instanceId(user));
            if (refusal != RefusalCode.NONE)
            {
                fail(first, user, false, refusal, CauseText.NONE);
                return true;
            }
        }

        final boolean isFull = !transfers.hasRoomFor(travellers.byJourney.count(travellers.get(first, JOURNEY)));
        if (isFull)
        {
            fail(first, NONE, false, RefusalCode.TRANSFERS_FULL, CauseText.NONE);
        }
        return isFull;
    }

    /** A party takes along a disconnected member that has no game to leave. The member finds its seat at its return. */
    private boolean mayBeAbsent(final int record)
    {
        return travellers.origin(record) == JourneyOrigin.PARTY && isInTarget(record) &&
            directories.settings().level().has(Capability.WHOLE_STARTS);
    }

    /** Handles the reply of the game of a seated user, with or without a journey. */
    void on(final int user, final SeatHandedOverDecoder command)
    {
        final int record = travellers.of(user);
        final boolean isKept = command.isKept() == BooleanType.TRUE;
        final boolean isAwaited =
            travellers.isIn(record, LEAVING) && travellers.get(record, JOURNEY) == command.transferId();
        if (isAwaited && !isKept)
        {
            final boolean isTooLarge = command.stateLength() + travellers.ticket(record).capacity() > OFFERED_BYTES_MAX;
            final RefusalCode refusal = isTooLarge ?
                RefusalCode.PAYLOAD_TOO_LARGE : transfers.refusalOfInstance(travellers.get(record, TARGET));
            if (refusal == RefusalCode.NONE)
            {
                transfers.hold(user, command, travellers.get(record, TARGET), (int)travellers.get(record, SEAT));
                travellers.put(record, PHASE, READY);
                travellers.put(record, DUE_MS, 0);
                offerIfReady(firstWith(record));
                return;
            }

            fail(record, isTooLarge ? user : NONE, isTooLarge, refusal, CauseText.NONE);
        }
        else if (isAwaited || !isKept && travellers.isActive(record))
        {
            // A late reply to an earlier transfer is not the fault of the player.
            fail(record, user, isAwaited, RefusalCode.TRANSFER_DECLINED, CauseText.NONE);
        }

        transfers.on(user, command);
        forgetIfSettled(user);
    }

    private void offerIfReady(final int first)
    {
        for (int record = first; record != NONE; record = next(record))
        {
            if (!travellers.isIn(record, READY))
            {
                return;
            }
        }

        final long id = travellers.get(first, JOURNEY);
        terms.ofGroup(id, travellers.byJourney.count(id));
        for (int record = first; record != NONE; record = next(record))
        {
            // A game that hands over nothing must not cost the player the join data of its request or its ticket.
            final int user = travellers.user(record);
            final boolean hasState = transfers.contains(user) &&
                (transfers.stateOf(user).capacity() > 0 || travellers.joinData(record).capacity() == 0);
            travellers.put(record, PHASE, ARRIVING);
            seats.offerTaken(user, hasState ? transfers.stateOf(user) : travellers.joinData(record),
                travellers.ticket(record), (short)travellers.get(record, TEAM), travellers.get(record, PARTY),
                hasState ? ArrivalKind.TRANSFERRED : ArrivalKind.JOINED, terms);
        }
    }

    @Override
    public boolean isHeld(final int user)
    {
        final int record = travellers.of(user);
        return travellers.isActive(record) && !travellers.isIn(record, ARRIVING);
    }

    @Override
    public boolean isArriving(final int user)
    {
        return travellers.isIn(travellers.of(user), ARRIVING);
    }

    @Override
    public IntArrayList arrivingWith(final int user)
    {
        if (!isArriving(user))
        {
            return null;
        }

        arriving.clear();
        for (int record = firstWith(travellers.of(user)); record != NONE; record = next(record))
        {
            arriving.addInt(travellers.user(record));
        }
        return arriving;
    }

    /** Ends the journey of a user that has got a seat: in the target, or in its source again. */
    void onSeated(final int user)
    {
        final int record = travellers.of(user);
        if (record != NONE)
        {
            finishCreation(record, RefusalCode.NONE);
            travellers.remove(record);
        }
    }

    private void finishCreation(final int record, final RefusalCode code)
    {
        if (travellers.isActive(record) && travellers.origin(record) == JourneyOrigin.SERVICE)
        {
            creations.finish(travellers.get(record, REQUEST), code);
        }
    }

    @Override
    public boolean isMatched(final int user)
    {
        final int record = travellers.of(user);
        return travellers.isActive(record) && travellers.origin(record) == JourneyOrigin.MATCH;
    }

    @Override
    public void cancelTicket(final int user)
    {
        if (isMatched(user))
        {
            travellers.put(travellers.of(user), IS_CANCELLED, 1);
        }
    }

    @Override
    public boolean onLosing(final int user, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        final int record = travellers.of(user);
        final boolean isInTarget = travellers.isActive(record) && isInTarget(record);
        goneUser = reason == SeatReason.USER_GONE ? user : NONE;
        if (isInTarget)
        {
            final boolean isDeclined = reason == SeatReason.REMOVED_BY_GAME;
            fail(record, isDeclined || user == goneUser ? user : NONE, isDeclined, code, text);
        }
        else if (record != NONE)
        {
            onSourceLost(user);
        }

        goneUser = NONE;
        return isInTarget;
    }

    private void onSourceLost(final int user)
    {
        final int record = travellers.of(user);
        if (travellers.isActive(record))
        {
            final boolean isAlone = travellers.byJourney.count(travellers.get(record, JOURNEY)) == 1;
            fail(record, user, false, isAlone ? RefusalCode.NOT_SEATED : RefusalCode.PARTY_CHANGED, CauseText.NONE);
        }

        if (travellers.of(user) != NONE)
        {
            travellers.remove(record);
        }
    }

    @Override
    public void onClosing(final int instance, final RefusalCode code, final DirectBuffer text)
    {
        if (travellers.isEmpty())
        {
            return;
        }

        closing = instance;
        for (int record = firstTo(instance, false); record != NONE; record = firstTo(instance, false))
        {
            fail(record, NONE, false, code, text);
        }
        for (int user = users.firstIn(instances.id(instance)); user != NONE; user = users.nextIn(user))
        {
            onSourceLost(user);
        }
        closing = NONE;
    }

    @Override
    public void onTakenOver(final int instance)
    {
        for (int user = users.firstIn(instances.id(instance)); user != NONE; user = users.nextIn(user))
        {
            final int record = travellers.of(user);
            if (travellers.isIn(record, LEAVING) && events.isFirstInSource(record))
            {
                events.handOver(record, RefusalCode.NONE, 0);
            }
            else if (unansweredIdOf(user) != 0)
            {
                askAgain(user);
            }
            else if (travellers.isIn(record, FAILED) && users.isSeated(user))
            {
                // The new node may never have been asked. If it has been, its late reply still causes a return.
                transfers.onSeated(user);
                travellers.remove(record);
            }
        }
    }

    /** Returns the id of a failed journey of the user's game, if the reply for the user is missing; or 0. */
    private long unansweredIdOf(final int user)
    {
        final int record = travellers.of(user);
        return travellers.isIn(record, FAILED) && users.isSeated(user) && travellers.gameRequestId(record) != 0 ?
            transfers.idOf(user) : 0;
    }

    /**
     * Only a reply shows if the game has let a member of a failed journey go, and then its return must carry the code.
     * The game decides once for a request. So the first of these members asks for all, and the others do nothing.
     */
    private void askAgain(final int member)
    {
        final long id = unansweredIdOf(member);
        listed.clear();
        for (int user = users.firstIn(users.instanceId(member)); user != NONE; user = users.nextIn(user))
        {
            if (unansweredIdOf(user) == id)
            {
                listed.addInt(user);
            }
        }

        if (listed.getInt(0) == member)
        {
            events.repeatHandOver(listed, id);
        }
    }

    /** Ends the journey of a member that loses its connection before it is handed over, as the others wait for it. */
    void onDetached(final int user)
    {
        if (travellers.isIn(travellers.of(user), LEAVING))
        {
            fail(travellers.of(user), user, false, RefusalCode.USER_DETACHED, CauseText.NONE);
        }
    }

    /** Notes that the hand-over of a member waits for the player, and not for its game. */
    void onSilent(final int user, final long transferId)
    {
        final int record = travellers.of(user);
        if (travellers.isIn(record, LEAVING) && travellers.get(record, JOURNEY) == transferId)
        {
            travellers.put(record, CODE, RefusalCode.USER_DETACHED.value());
        }
    }

    /** Ends the journeys whose members were not handed over in time. Only a player known to be silent is blamed. */
    void tick()
    {
        for (int due = travellers.firstDue(clock.nowMs()); due != NONE; due = travellers.firstDue(clock.nowMs()))
        {
            int silent = firstWith(due);
            while (silent != NONE && !isSilent(silent))
            {
                silent = next(silent);
            }
            fail(due, travellers.user(silent == NONE ? due : silent), silent != NONE,
                silent == NONE ? RefusalCode.INSTANCE_UNAVAILABLE : RefusalCode.USER_DETACHED, CauseText.NONE);
        }
    }

    /** A game node that is behind may have the player's acknowledgement by now, and a session node may hold it up. */
    private boolean isSilent(final int record)
    {
        final int user = travellers.user(record);
        return travellers.isIn(record, LEAVING) && travellers.get(record, CODE) != RefusalCode.NONE.value() &&
            isHeard(instances.nodeId(instances.byId(users.instanceId(user)))) &&
            !users.isDetached(user) && isHeard(users.nodeId(user));
    }

    private boolean isHeard(final int nodeId)
    {
        final Node node = directories.nodes().byId(nodeId);
        return !node.isSuspended() && node.isResponsive() && clock.nowMs() - node.lastContactMs() <= LEAVING_MAX_MS / 2;
    }

    /**
     * Ends the journey of a member.
     *
     * @param cause     the user because of which the journey fails, or NONE.
     * @param isAtFault true if that user would spoil the next match too.
     */
    private void fail(
        final int member, final int cause, final boolean isAtFault, final RefusalCode code, final DirectBuffer text)
    {
        final long id = travellers.get(member, JOURNEY);
        final int targetInstance = instances.byId(travellers.get(member, TARGET));
        final long causeId = cause == NONE ? 0 : users.id(cause);
        report(firstWith(member), causeId, code);
        final int last = isAtFault && directories.settings().level().has(Capability.ONE_BEHAVIOUR) ? cause : NONE;
        for (int record = firstBefore(last, id); record != NONE; record = firstBefore(last, id))
        {
            final int user = travellers.user(record);
            final boolean isOffered = travellers.isIn(record, ARRIVING) && targetInstance != closing;
            travellers.put(record, PHASE, FAILED);
            travellers.put(record, JOURNEY, 0);
            travellers.put(record, DUE_MS, 0);
            travellers.put(record, CODE, code.value());
            if (user != goneUser)
            {
                events.notifyMember(user, code, causeId, text);
            }

            if (travellers.origin(record) == JourneyOrigin.MATCH)
            {
                neighbours.matchmaking().onJourneyFailed(user, instances.id(targetInstance), isAtFault && user == cause,
                    travellers.get(record, IS_CANCELLED) != 0, code, text);
            }

            turnBack(record, targetInstance, isOffered);
        }

        if (targetInstance != closing)
        {
            seats.endIfEmpty(targetInstance);
        }
    }

    /**
     * Returns a member of a journey, and a certain user only if no other is left. The end of its ticket ends those of
     * its party, which would count as cancelled while they still travel.
     */
    private int firstBefore(final int lastUser, final long id)
    {
        final int first = travellers.byJourney.first(id);

        return first != NONE && travellers.user(first) == lastUser && next(first) != NONE ? next(first) : first;
    }

    /** Gives the code to the game, the party or the service that has asked. */
    private void report(final int first, final long causeId, final RefusalCode code)
    {
        finishCreation(first, code);
        if (travellers.origin(first) == JourneyOrigin.PARTY ||
            travellers.origin(first) == JourneyOrigin.SERVICE && next(first) != NONE)
        {
            neighbours.parties().onPartyRefused(travellers.get(first, PARTY), causeId, code);
        }

        for (int record = first; record != NONE; record = next(record))
        {
            if (travellers.gameRequestId(record) != 0 && events.isFirstInSource(record))
            {
                events.handOver(record, code, causeId);
            }
        }
    }

    private void turnBack(final int record, final int targetInstance, final boolean isOffered)
    {
        final int user = travellers.user(record);
        final boolean hasLeft = isInTarget(record);
        seats.release(user, targetInstance, (int)travellers.get(record, SEAT), isOffered);
        if (hasLeft)
        {
            transfers.onSeatLost(
                user, instances.id(targetInstance), user == goneUser ? null : SeatReason.INSTANCE_ENDED);
        }
        forgetIfSettled(user);
    }

    private void forgetIfSettled(final int user)
    {
        if (travellers.isIn(travellers.of(user), FAILED) && !transfers.contains(user))
        {
            travellers.remove(travellers.of(user));
        }
    }
}
