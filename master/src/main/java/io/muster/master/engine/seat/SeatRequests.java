package io.muster.master.engine.seat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.seat.Causes;
import io.muster.codecs.seat.RoomLimits;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntPredicate;

/**
 * Handles the requests of players for seats. The reply to a Create or Join waits for the game. Meanwhile further
 * requests for seats are refused, and all other requests get their replies at once.
 * <p>
 * A request with {@link Companions} is for a whole party. The caller has checked that each companion is free.
 * If a user of the request plays in an area, all users go by a {@link JourneyKeeper journey}.
 */
public final class SeatRequests
{
    /** If the game nodes of so many open rooms are behind, join or create makes a new room. */
    private static final int ROOMS_TRIED_MAX = 16;

    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final InstanceRequest wanted = new InstanceRequest();
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final RoomDirectory rooms;
    private final RoomCodes codes;
    private final GameTypeDirectory gameTypes;
    private final ClientTypes clientTypes;
    private final FeatureLevel level;
    private final NodeDirectory nodes;
    private final RegionDirectory regions;
    private final Placement placement;
    private final CreateRate rate;
    private final SeatAssigner seats;
    private final PlayerMessages players;
    private final UserEvents userEvents;
    private final GameEvents gameEvents;
    private final LogClock clock;
    private final Blocks blocks;
    private IntPredicate isServed;

    /** Of the request that is being handled. */
    private Companions companions = Companions.NONE;
    /** The instance that {@link #createPrivate} has opened. */
    private int created;

    public SeatRequests(
        final Directories directories,
        final Events events,
        final Placement placement,
        final SeatAssigner seats,
        final RoomCodes codes,
        final LogClock clock,
        final Blocks blocks)
    {
        users = directories.users();
        instances = directories.instances();
        rooms = directories.rooms();
        this.codes = codes;
        gameTypes = directories.gameTypes();
        clientTypes = directories.clientTypes();
        level = directories.settings().level();
        nodes = directories.nodes();
        regions = directories.regions();
        this.placement = placement;
        rate = new CreateRate(directories);
        this.seats = seats;
        players = events.players();
        userEvents = events.users();
        gameEvents = events.games();
        this.clock = clock;
        this.blocks = blocks;
    }

    /** @param isTypeServed true for a game type of which a queue or an area creates instances. */
    public void serve(final IntPredicate isTypeServed)
    {
        isServed = isTypeServed;
    }

    /** Returns the codes, which parties share with rooms. */
    public RoomCodes codes()
    {
        return codes;
    }

    public void on(final int user, final CreateDecoder request)
    {
        companions = Companions.NONE;
        wanted.read(request);
        final RefusalCode refusal = refusalOfCreate(user);
        if (refusal == RefusalCode.NONE)
        {
            create(user, false, false);
        }
        else
        {
            players.refuse(user, refusal);
        }
    }

    public void on(final int user, final CreateRoomDecoder request)
    {
        on(user, request, Companions.NONE);
    }

    public void on(final int user, final CreateRoomDecoder request, final Companions party)
    {
        companions = party;
        wanted.read(request);
        final RefusalCode refusal = level.hasRooms() ? refusalOfCreate(user) : RefusalCode.TEMPLATE_UNKNOWN;
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }
        final boolean joinsExisting = request.joinsExisting() == BooleanType.TRUE;
        if (joinsExisting && lacksBlocks(user, party))
        {
            // A new room would admit no account, and such rooms would hide the open rooms behind them.
            players.refuse(user, RefusalCode.BLOCKS_UNKNOWN);
            return;
        }
        final int existing = joinsExisting ? openRoom(user) : InstanceDirectory.NONE;
        if (existing == InstanceDirectory.NONE)
        {
            // Join or create asks for strangers.
            final boolean hasCode = request.hasCode() == BooleanType.TRUE;
            create(user, request.isUnlisted() == BooleanType.TRUE ||
                hasCode && !joinsExisting && level.has(Capability.GUARDED_ROOMS), hasCode);
        }
        else
        {
            offer(user, existing, wanted.joinData());
        }
    }

    private RefusalCode refusalOfCreate(final int user)
    {
        final RefusalCode refusal = refusalOfSeat(user);
        return refusal != RefusalCode.NONE ? refusal : wanted.refusal();
    }

    /** Returns an open room of the nearest region, or NONE if a new room would be nearer. */
    private int openRoom(final int user)
    {
        final long home = placement.regionOf(user, companions);
        if (home == 0)
        {
            return openRoom(user, 0);
        }
        for (int rank = 0;; rank++)
        {
            final long region = regions.nearest(home, rank);
            final boolean mayStart =
                placement.findIn(region, wanted.typeHead(), wanted.typeTail(), wanted.seats()) == RefusalCode.NONE;
            final int instance = openRoom(user, region == 0 && mayStart ? placement.selectedRegion() : region);
            if (instance != InstanceDirectory.NONE || mayStart || region == 0)
            {
                return instance;
            }
        }
    }

    /** Returns the oldest open room of a region that was created by an equal request, or NONE. */
    private int openRoom(final int user, final long region)
    {
        final int type = gameTypes.numberOf(wanted.typeHead(), wanted.typeTail());
        final long key = keyOf(region, placement.seatsOf(wanted.typeHead(), wanted.typeTail(), wanted.seats()));
        int instance = rooms.openAfter(key, 0);
        for (int tried = 0; instance != InstanceDirectory.NONE && tried < ROOMS_TRIED_MAX; tried++)
        {
            if (instances.type(instance) == type && hasSeats(instance) && refusalOfNode(instance) == RefusalCode.NONE &&
                refusalOfBlocks(user, instance, true) == RefusalCode.NONE && fits(user, instance, true) &&
                !isAnyIn(user, instance))
            {
                return instance;
            }
            instance = rooms.openAfter(key, instances.id(instance));
        }
        return InstanceDirectory.NONE;
    }

    /** @param region of the room; 0 if the room or its creator has none. */
    private long keyOf(final long region, final int seatsMax)
    {
        return region == 0 ? wanted.key(seatsMax) : Hash64.of(wanted.key(seatsMax), region) | 1;
    }

    private void create(final int user, final boolean isUnlisted, final boolean hasCode)
    {
        final RefusalCode refusal = place(user, wanted);
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }

        rate.count(user, clock.nowMs());
        final int instance = isUnlisted && !hasCode && level.has(Capability.GUARDED_ROOMS) ?
            openWithSecretId(user) : placement.open(clock.nowMs(), false);
        if (level.hasRooms())
        {
            final long code = hasCode ? codes.draw(user, instances.id(instance)) : Keyword.NONE;
            // The versions of a game may have other defaults, and join or create must find the rooms of all.
            final int seatsMax = instances.versions().gameOf(instance) == InstanceDirectory.NONE ?
                placement.seats() : placement.seatsOf(wanted.typeHead(), wanted.typeTail(), wanted.seats());
            final long region = placement.regionOf(user, companions) == 0 ? 0 : placement.selectedRegion();
            rooms.setOptions(instance, keyOf(region, seatsMax), code, isUnlisted);
        }
        gameEvents.startRoom(instance, seedOf(instances.id(instance), clock.timestampMs()), wanted,
            isServed.test(instances.type(instance)));
        offer(user, instance, wanted.joinData());
    }

    /** The id of an unlisted room is its invitation, so the ids before and after it must not give it away. */
    private int openWithSecretId(final int creator)
    {
        instances.skipIds(codes.drawGap(creator, instances.table().nextId()));
        final int instance = placement.open(clock.nowMs(), false);
        instances.skipIds(codes.drawGap(creator, instances.table().nextId()));
        return instance;
    }

    /**
     * Starts an instance for a game or a service. The instance counts against the user's rate, so that a game that
     * asks in a loop costs no more than a player who does.
     *
     * @return NONE if there is a {@link #created} instance, in which the caller must reserve seats at once.
     */
    public RefusalCode createPrivate(final int user, final Companions group, final InstanceRequest request)
    {
        companions = group;
        final RefusalCode refusal = request.refusal() != RefusalCode.NONE ? request.refusal() : place(user, request);
        if (refusal == RefusalCode.NONE)
        {
            rate.count(user, clock.nowMs());
            created = placement.open(clock.nowMs(), false);
            rooms.setPrivate(created);
            gameEvents.startInstance(
                created, seedOf(instances.id(created), clock.timestampMs()), request, Keyword.NONE);
        }
        return refusal;
    }

    /** Returns the instance that {@link #createPrivate} has started. */
    public int created()
    {
        return created;
    }

    private RefusalCode place(final int user, final InstanceRequest request)
    {
        if (!rate.mayCreate(user, clock.nowMs()))
        {
            return RefusalCode.RATE_LIMITED;
        }

        final RefusalCode refusal = placement.findNear(
            placement.regionOf(user, companions), request.typeHead(), request.typeTail(), request.seats());
        return refusal == RefusalCode.NONE && placement.seats() < companions.seats() ?
            RefusalCode.PARTY_TOO_LARGE : refusal;
    }

    /** True if the clients of a user and its companions can read an instance. @param isChosen by the master. */
    private boolean fits(final int user, final int instance, final boolean isChosen)
    {
        final int game = instances.versions().gameOf(instance);
        boolean fits = true;
        for (int i = 0; i < companions.seats(); i++)
        {
            final int member = companions.member(user, i);
            fits &= isChosen ? clientTypes.isChoice(member, game) : clientTypes.mayJoin(member, game);
        }
        return fits;
    }

    /** Returns a pseudorandom seed that is equal on all replicas. Game nodes use it only below level 6. */
    private static long seedOf(final long instanceId, final long timestampMs)
    {
        final long mixed = (instanceId * 0x9E37_79B9_7F4A_7C15L ^ timestampMs) * 0xBF58_476D_1CE4_E5B9L;
        final long remixed = (mixed ^ mixed >>> 29) * 0x94D0_49BB_1331_11EBL;
        return remixed ^ remixed >>> 32;
    }

    public void on(final int user, final JoinDecoder request)
    {
        companions = Companions.NONE;
        request.wrapJoinData(joinData);
        joinById(user, request.instanceId(), false);
    }

    public void on(final int user, final JoinRoomDecoder request)
    {
        on(user, request, Companions.NONE);
    }

    public void on(final int user, final JoinRoomDecoder request, final Companions party)
    {
        companions = party;
        final boolean isSpectator = request.isSpectator() == BooleanType.TRUE;
        request.wrapJoinData(joinData);
        if (!level.hasRooms())
        {
            players.refuse(user, RefusalCode.TEMPLATE_UNKNOWN);
        }
        else if (request.code() == Keyword.NONE)
        {
            joinById(user, request.instanceId(), isSpectator);
        }
        else
        {
            joinByCode(user, request.code(), isSpectator);
        }
    }

    /**
     * Requests seats in an instance if it has room for the whole party.
     *
     * @param user who may ask for a seat.
     * @return false if the instance cannot take the party. Then the request has no reply yet.
     */
    public boolean tryJoin(final int user, final int instance, final DirectBuffer playerBytes, final Companions party)
    {
        companions = party;
        final boolean isJoined = !rooms.isOver(instance) && refusalOfPlayer(user, instance) == RefusalCode.NONE &&
            refusalOfBlocks(user, instance, true) == RefusalCode.NONE && fits(user, instance, true) &&
            !isAnyIn(user, instance);
        if (isJoined)
        {
            offer(user, instance, playerBytes);
        }
        return isJoined;
    }

    /** Returns the region of most of a user and its companions, or 0. */
    public long regionOf(final int user, final Companions party)
    {
        return placement.regionOf(user, party);
    }

    /** True if the master may send a user and its companions to a layer. Blocks do not count there. */
    public boolean admitsToLayer(final int user, final Companions group, final long instanceId)
    {
        companions = group;
        final int instance = instances.byId(instanceId);
        return refusalOfId(user, instanceId) == RefusalCode.NONE && !rooms.isOver(instance) &&
            refusalOfPlayer(user, instance) == RefusalCode.NONE &&
            fits(user, instance, !instances.versions().isOld(instance));
    }

    /**
     * Returns the reason for which a user and its companions cannot travel to the instance with an id, or NONE.
     *
     * @param isSentByGame true for the request of a game, which may name a private instance.
     */
    public RefusalCode refusalOfTravel(
        final int user, final Companions group, final long instanceId, final boolean isSentByGame)
    {
        companions = group;
        final int instance = instances.byId(instanceId);
        RefusalCode refusal = isSentByGame && instance != InstanceDirectory.NONE && rooms.isPrivate(instance) ?
            RefusalCode.NONE : isSentByGame ? refusalOfId(user, instanceId) : refusalOfGuess(user, instanceId);
        refusal = refusal != RefusalCode.NONE ? refusal :
            rooms.isOver(instance) ? Causes.codeOf(rooms.endReason(instance)) : refusalOfPlayer(user, instance);
        refusal = refusal != RefusalCode.NONE ? refusal :
            fits(user, instance, false) ? refusalOfBlocks(user, instance, false) : RefusalCode.CLIENT_OUTDATED;
        return refusal == RefusalCode.NONE && !instances.isRunning(instance) ?
            RefusalCode.INSTANCE_UNAVAILABLE : refusal;
    }

    /**
     * Most ids are easy to guess. So an unlisted room that is private or has a code is unknown to those who only have
     * its id, unless their party plays there.
     */
    private RefusalCode refusalOfId(final int user, final long instanceId)
    {
        final int instance = instances.byId(instanceId);
        if (instance == InstanceDirectory.NONE)
        {
            return instances.hasExisted(instanceId) ? RefusalCode.INSTANCE_ENDED : RefusalCode.INSTANCE_UNKNOWN;
        }

        final boolean isHidden =
            rooms.isUnlisted(instance) && (rooms.code(instance) != Keyword.NONE || rooms.isPrivate(instance));
        return isHidden && !seats.journeys().hasMateIn(user, instanceId) ?
            RefusalCode.INSTANCE_UNKNOWN : RefusalCode.NONE;
    }

    /** Counts an id without an instance as a wrong code. Beyond their rate a user enters no unlisted room by its id. */
    private RefusalCode refusalOfGuess(final int user, final long instanceId)
    {
        final int instance = instances.byId(instanceId);
        if (level.has(Capability.GUARDED_ROOMS) && instances.hasExisted(instanceId))
        {
            final boolean mayGuess = codes.mayGuess(user);
            if (instance == InstanceDirectory.NONE && mayGuess)
            {
                codes.countWrongGuess(user);
            }
            else if (instance != InstanceDirectory.NONE && !mayGuess && rooms.isUnlisted(instance) &&
                !seats.journeys().hasMateIn(user, instanceId))
            {
                return RefusalCode.INSTANCE_ENDED;
            }
        }
        return refusalOfId(user, instanceId);
    }

    private void joinById(final int user, final long instanceId, final boolean isSpectator)
    {
        RefusalCode refusal = refusalOfJoiner(user, isSpectator);
        refusal = refusal != RefusalCode.NONE ? refusal : refusalOfGuess(user, instanceId);
        if (refusal == RefusalCode.NONE)
        {
            join(user, instances.byId(instanceId), isSpectator);
        }
        else
        {
            players.refuse(user, refusal);
        }
    }

    /** A spectator has no seat to which it could be transferred. */
    private RefusalCode refusalOfJoiner(final int user, final boolean isSpectator)
    {
        return isSpectator && users.isSeated(user) ? RefusalCode.ALREADY_SEATED : refusalOfSeat(user);
    }

    private void joinByCode(final int user, final long code, final boolean isSpectator)
    {
        final RefusalCode refusal = refusalOfJoiner(user, isSpectator);
        if (refusal != RefusalCode.NONE || !codes.mayGuess(user))
        {
            players.refuse(user, refusal != RefusalCode.NONE ? refusal : RefusalCode.CODES_TOO_MANY);
            return;
        }
        final int instance = codes.find(user, code);
        if (instance == InstanceDirectory.NONE)
        {
            players.refuse(user, RefusalCode.CODE_UNKNOWN);
        }
        else
        {
            join(user, instance, isSpectator);
        }
    }

    private void join(final int user, final int instance, final boolean isSpectator)
    {
        final RefusalCode blocked = refusalOfBlocks(user, instance, false);
        final RefusalCode refusal = isAnyIn(user, instance) ? RefusalCode.ALREADY_THERE :
            rooms.isOver(instance) ? Causes.codeOf(rooms.endReason(instance)) :
            blocked != RefusalCode.NONE ? blocked : !fits(user, instance, false) ? RefusalCode.CLIENT_OUTDATED :
            isSpectator ? refusalOfSpectator(instance) : refusalOfPlayer(user, instance);
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
        }
        else if (isSpectator)
        {
            users.replies().setSeatRequest(user, users.requestSeq(user));
            seats.offerSpectator(user, instance, joinData);
        }
        else
        {
            offer(user, instance, joinData);
        }
    }

    /**
     * Returns INSTANCE_LOCKED if a player of an instance has blocked a user or one of its companions, and
     * BLOCKS_UNKNOWN if the master cannot rule that out.
     *
     * @param isMutual true if their own blocks count too, because the master chooses the room for them.
     */
    private RefusalCode refusalOfBlocks(final int user, final int instance, final boolean isMutual)
    {
        RefusalCode refusal = RefusalCode.NONE;
        for (int i = 0; level.has(Capability.SANCTIONS) && i <= companions.count(); i++)
        {
            final long accountId = users.accountId(companions.member(user, i));
            int seated = accountId == 0 ? UserDirectory.NONE : users.firstIn(instances.id(instance));
            for (; seated != UserDirectory.NONE; seated = users.nextIn(seated))
            {
                final long playerId = users.isSpectator(seated) ? 0 : users.accountId(seated);
                if (isMutual ? blocks.isBetween(playerId, accountId) : blocks.has(playerId, accountId))
                {
                    if (!blocks.areUnknown(seated))
                    {
                        return RefusalCode.INSTANCE_LOCKED;
                    }
                    refusal = RefusalCode.BLOCKS_UNKNOWN;
                }
            }
        }

        return refusal;
    }

    /** True if the master can choose no room for a user and its companions, since one may have blocked anybody. */
    public boolean lacksBlocks(final int user, final Companions party)
    {
        boolean isLacking = blocks.areUnknown(user);
        for (int i = 0; i < party.count(); i++)
        {
            isLacking |= blocks.areUnknown(party.get(i));
        }

        return isLacking;
    }

    private boolean isAnyIn(final int user, final int instance)
    {
        boolean isIn = false;
        for (int i = 0; i < companions.seats(); i++)
        {
            isIn |= users.instanceId(companions.member(user, i)) == instances.id(instance);
        }
        return isIn;
    }

    private RefusalCode refusalOfPlayer(final int user, final int instance)
    {
        if (instances.matchId(instance) != 0)
        {
            return RefusalCode.INSTANCE_MATCHED;
        }
        if (instances.isFull(instance))
        {
            return RefusalCode.INSTANCE_FULL;
        }
        if (companions.count() > 0 && !hasSeats(instance))
        {
            return RefusalCode.PARTY_TOO_LARGE;
        }
        return rooms.isLocked(instance) ||
            instances.versions().isOldLayer(instance) && !seats.journeys().hasMateIn(user, instances.id(instance)) ?
            RefusalCode.INSTANCE_LOCKED : refusalOfNode(instance);
    }

    private boolean hasSeats(final int instance)
    {
        return instances.seatsTakenCount(instance) + companions.seats() <= instances.seatsMax(instance);
    }

    /** The limit 0 may mean that the description has not arrived yet. The game node then decides. */
    private RefusalCode refusalOfSpectator(final int instance)
    {
        final int limit =
            rooms.spectatorsMax(instance) == 0 ? RoomLimits.SPECTATORS_MAX : rooms.spectatorsMax(instance);
        return rooms.spectators(instance) >= limit ? RefusalCode.SPECTATORS_FULL : refusalOfNode(instance);
    }

    private RefusalCode refusalOfNode(final int instance)
    {
        final Node gameNode = nodes.byId(instances.nodeId(instance));
        return !gameNode.isOpen() ? RefusalCode.NODE_DRAINING :
            gameNode.isSuspended() ? RefusalCode.INSTANCE_UNAVAILABLE :
            gameNode.isResponsive() ? RefusalCode.NONE : RefusalCode.GAME_NODES_FULL;
    }

    private RefusalCode refusalOfSeat(final int user)
    {
        final RefusalCode refusal = refusalOfMember(user);
        return refusal == RefusalCode.NONE && needsJourney(user) && !seats.journeys().hasRoomFor(companions.seats()) ?
            RefusalCode.TRANSFERS_FULL : refusal;
    }

    /** Returns NONE if a user has no seat, or may leave its area for a room or a match. */
    public RefusalCode refusalOfMember(final int user)
    {
        return seats.journeys().refusalOfMember(user);
    }

    /** True if the tables have room for the journey of a party whose members play in areas. */
    public boolean hasRoomForJourney(final int size)
    {
        return seats.journeys().hasRoomFor(size);
    }

    private boolean needsJourney(final int user)
    {
        boolean isAnySeated = false;
        for (int i = 0; i < companions.seats(); i++)
        {
            isAnySeated |= users.instanceId(companions.member(user, i)) != 0;
        }
        return isAnySeated;
    }

    /** Only the members of a journey are all asked before the first joins, and may pay. */
    private boolean mayArriveTogether()
    {
        return companions.count() > 0 && level.has(Capability.WHOLE_STARTS) &&
            seats.journeys().hasRoomFor(companions.seats());
    }

    private void offer(final int user, final int instance, final DirectBuffer playerBytes)
    {
        users.replies().setSeatRequest(user, users.requestSeq(user));
        if (needsJourney(user) || mayArriveTogether())
        {
            final JourneyKeeper journeys = seats.journeys();
            journeys.begin(companions.partyId() == 0 ? JourneyOrigin.PLAYER : JourneyOrigin.PARTY, instance);
            for (int i = 0; i < companions.seats(); i++)
            {
                journeys.add(companions.member(user, i), companions.joinData(user, i, playerBytes),
                    SeatAssigner.NO_BYTES, (short)0, companions.partyId());
            }
            journeys.depart();
            return;
        }

        for (int i = 0; i < companions.seats(); i++)
        {
            final int member = companions.member(user, i);
            if (companions.partyId() != 0)
            {
                seats.groups().add(member, user, companions.partyId());
            }
            seats.offer(member, instance, companions.joinData(user, i, playerBytes), SeatAssigner.NO_BYTES, (short)0,
                companions.partyId());
        }
    }

    /** True if so many further members of parties can wait for their seats. */
    public boolean hasRoomForParty(final int size)
    {
        return seats.groups().hasRoomFor(size);
    }

    public void on(final int user, final LeaveDecoder request)
    {
        final long instanceId = request.instanceId();
        if (users.isPending(user))
        {
            players.refuse(user, RefusalCode.REQUEST_PENDING);
        }
        else if (instanceId == 0 || users.instanceId(user) != instanceId)
        {
            players.refuse(user, RefusalCode.NOT_SEATED);
        }
        else
        {
            seats.giveUp(user, SeatReason.LEFT);
            userEvents.userLeftSeat(user, instanceId);
        }
    }
}
