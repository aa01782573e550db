package io.muster.master.engine.party;

import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinRoomByFilterDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.findrecords.InstanceConditions;
import io.muster.master.engine.query.Query;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntPredicate;

/** Requests seats in rooms for whole parties. The reply to the leader waits for the game. */
final class PartySeats
{
    /** A filter reads so many of the oldest open rooms of a game. Then it is refused with NO_ROOM_FOUND. */
    private static final int ROOMS_READ_MAX = 1_024;

    private final Companions companions;
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final RegionDirectory regions;
    private final GameTypeDirectory gameTypes;
    private final InstanceConditions conditions;
    private final PartyDirectory parties;
    private final MemberDirectory members;
    private final SeatRequests seats;
    private final PartyPublisher publisher;

    PartySeats(
        final Directories directories,
        final PartyDirectory parties,
        final SeatRequests seats,
        final PartyPublisher publisher)
    {
        users = directories.users();
        instances = directories.instances();
        regions = directories.regions();
        gameTypes = directories.gameTypes();
        conditions = new InstanceConditions(directories);
        this.parties = parties;
        companions = new Companions(parties.joinData::of);
        members = parties.members;
        this.seats = seats;
        this.publisher = publisher;
    }

    /** Returns the other members of the party that {@link #checkMembers} has accepted. */
    Companions companions()
    {
        return companions;
    }

    /**
     * Checks that all members can take a seat now. If another member than the leader cannot, the party is told which.
     *
     * @param isSeatFree true for a member that may leave the seat that it has.
     */
    RefusalCode checkMembers(final int leader, final int party, final IntPredicate isSeatFree)
    {
        companions.reset(parties.id(party));
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            final int user = members.user(member);
            if (user == leader)
            {
                continue;
            }

            final RefusalCode refusal = !isSeatFree.test(user) ? RefusalCode.PARTY_MEMBER_BUSY :
                parties.needsReady(party) && !members.isReady(member) ? RefusalCode.PARTY_NOT_READY : RefusalCode.NONE;
            if (refusal != RefusalCode.NONE)
            {
                publisher.changed(party, PartyChange.SEATS_REFUSED, users.id(user), refusal);
                return refusal;
            }
            companions.add(user);
        }

        return seats.hasRoomForParty(parties.size(party)) ? RefusalCode.NONE : RefusalCode.PARTIES_FULL;
    }

    /** Checks a party that leaves an area, after {@link #checkMembers}. No instance starts for an absent member. */
    RefusalCode checkJourney(final int leader, final int party)
    {
        boolean isAnySeated = false;
        int absent = UserDirectory.NONE;
        for (int i = 0; i < companions.seats(); i++)
        {
            final int user = companions.member(leader, i);
            isAnySeated |= users.instanceId(user) != 0;
            absent = users.isAbsent(user) ? user : absent;
        }

        if (isAnySeated && absent != UserDirectory.NONE)
        {
            publisher.changed(party, PartyChange.SEATS_REFUSED, users.id(absent), RefusalCode.USER_DETACHED);
            return RefusalCode.USER_DETACHED;
        }
        return !isAnySeated || seats.hasRoomForJourney(companions.seats()) ?
            RefusalCode.NONE : RefusalCode.TRANSFERS_FULL;
    }

    /** Handles a request, after {@link #checkMembers}. */
    void on(final int leader, final CreateRoomDecoder request)
    {
        seats.on(leader, request, companions);
    }

    /** Handles a request, after {@link #checkMembers}. */
    void on(final int leader, final JoinRoomDecoder request)
    {
        seats.on(leader, request, companions);
    }

    /** Handles a request, after {@link #checkMembers}. */
    void on(final int leader, final JoinRoomByFilterDecoder request)
    {
        final int typeIndex = request.offset() + JoinRoomByFilterDecoder.gameTypeEncodingOffset();
        final int type = gameTypes.numberOf(
            GameTypes.head(request.buffer(), typeIndex), GameTypes.tail(request.buffer(), typeIndex));
        final RefusalCode refusal = type == 0 ? RefusalCode.GAME_TYPE_UNKNOWN :
            seats.lacksBlocks(leader, companions) ? RefusalCode.BLOCKS_UNKNOWN : read(request, type);
        if (refusal != RefusalCode.NONE || !joinFirstMatch(leader, type))
        {
            publisher.reply(leader, refusal == RefusalCode.NONE ? RefusalCode.NO_ROOM_FOUND : refusal);
        }
    }

    private RefusalCode read(final JoinRoomByFilterDecoder request, final int type)
    {
        conditions.begin(type);
        final JoinRoomByFilterDecoder.ConditionsDecoder group = request.conditions();
        while (group.hasNext())
        {
            group.next();
            final RefusalCode refusal = conditions.add(group.field(), group.testRaw(), group.low(), group.high());
            if (refusal != RefusalCode.NONE)
            {
                return refusal;
            }
        }
        request.wrapJoinData(joinData);
        return RefusalCode.NONE;
    }

    private boolean joinFirstMatch(final int leader, final int type)
    {
        final Query query = conditions.end();
        final long home = seats.regionOf(leader, companions);
        return joinFirstMatch(leader, type, query, home) || home != 0 && joinFirstMatch(leader, type, query, 0);
    }

    /** Walks over the open rooms without a query plan, so that the result depends on replicated state alone. */
    private boolean joinFirstMatch(final int leader, final int type, final Query query, final long region)
    {
        int instance = instances.openAfter(type, 0);
        for (int read = 0; instance != InstanceDirectory.NONE && read < ROOMS_READ_MAX; read++)
        {
            if (regions.hasInstance(region, instance) && query.matches(instances.table().slab(), instance) &&
                seats.tryJoin(leader, instance, joinData, companions))
            {
                return true;
            }
            instance = instances.openAfter(type, instances.id(instance));
        }
        return false;
    }
}
