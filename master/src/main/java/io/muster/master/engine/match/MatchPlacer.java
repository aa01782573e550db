package io.muster.master.engine.match;

import io.muster.codecs.BytesRecordDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.VersionState;
import io.muster.codecs.match.TicketContents;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.JourneyOrigin;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/** Applies PlaceMatch: all players of a match get their seats, or nothing changes. */
final class MatchPlacer
{
    private final LongArrayList refused = new LongArrayList();
    private final int[] roster = new int[GameOffer.SEATS_MAX];
    private final UnsafeBuffer region = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer parameters = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer attributes = new UnsafeBuffer(0, 0);
    private final TicketContents contents = new TicketContents();
    private final PlacedParties parties = new PlacedParties();
    private final Directories directories;
    private final TicketEpochs tickets;
    private final MatchDirectory matches;
    private final Placement placement;
    private final SeatAssigner seats;
    private final Blocks blocks;
    private final GameEvents gameEvents;
    private final LogClock clock;
    private int players;
    /**
     * True if all players get their seats by one journey, or none does: if one of them has a seat in an area, and in a
     * new match, which must not begin without a player that logs out at the last moment.
     */
    private boolean isJourney;
    private int attributeBytes;

    MatchPlacer(final Directories directories, final TicketEpochs tickets, final MatchDirectory matches,
        final Placement placement, final SeatAssigner seats, final Blocks blocks,
        final GameEvents gameEvents, final LogClock clock)
    {
        this.directories = directories;
        this.tickets = tickets;
        this.matches = matches;
        this.placement = placement;
        this.seats = seats;
        this.blocks = blocks;
        this.gameEvents = gameEvents;
        this.clock = clock;
    }

    /** Returns the users because of which the last match was refused. */
    LongArrayList refused()
    {
        return refused;
    }

    /** @param state of the queue of the match. */
    RefusalCode on(final PlaceMatchDecoder command, final QueueState state)
    {
        RefusalCode refusal = refusalOf(command.players());
        command.wrapRegion(region);
        command.wrapParameters(parameters);
        refusal = refusal != RefusalCode.NONE ? refusal : refusalOf(command, state);
        if (refusal != RefusalCode.NONE)
        {
            return refusal;
        }
        final int instance = command.instanceId() == 0 ? open(command) :
            directories.instances().byId(command.instanceId());
        final long instanceId = directories.instances().id(instance);
        if (isJourney)
        {
            seats.journeys().begin(JourneyOrigin.MATCH, instance);
        }

        final PlaceMatchDecoder.PlayersDecoder player = command.sbeRewind().players();
        for (int i = 0; i < players; i++)
        {
            tickets.onPlaced(roster[i], command, instanceId, player.next().team(), region);
            player.wrapAttributes(attributes);
            if (directories.settings().level().hasRooms())
            {
                contents.read(attributes);
            }

            matches.addPlayer(roster[i], instanceId, reserveSeat(i, instance, player.team()), player, attributes);
        }

        if (isJourney)
        {
            seats.journeys().depart();
        }
        return RefusalCode.NONE;
    }

    private int reserveSeat(final int player, final int instance, final short team)
    {
        final int user = roster[player];
        if (isJourney)
        {
            return seats.journeys().add(
                user, contents.joinData(), contents.attributes(), team, parties.partyId(player));
        }

        final int firstOfParty = parties.firstOfParty(player);
        if (firstOfParty != UserDirectory.NONE)
        {
            seats.groups().add(user, firstOfParty, parties.partyId(player));
        }
        seats.offer(user, instance, contents.joinData(), contents.attributes(), team, parties.partyId(player));
        return directories.users().seat(user);
    }

    private RefusalCode refusalOf(final PlaceMatchDecoder.PlayersDecoder player)
    {
        RefusalCode first = RefusalCode.NONE;
        parties.reset(tickets.parties());
        isJourney = false;
        attributeBytes = 0;
        for (players = 0; player.hasNext(); players++)
        {
            final int user = directories.users().byId(player.next().userId());
            RefusalCode refusal = tickets.refusalOf(user, player.eventSeq());
            for (int other = 0; other < players && refusal == RefusalCode.NONE; other++)
            {
                refusal = roster[other] == user ? RefusalCode.ALREADY_SEATED : refusal;
            }
            if (refusal != RefusalCode.NONE)
            {
                refused.addLong(player.userId());
                first = first == RefusalCode.NONE ? refusal : first;
            }
            else
            {
                parties.add(user, player.partyId());
                isJourney |= directories.users().instanceId(user) != 0;
            }
            roster[players] = user;
            attributeBytes += player.skipAttributes() + BytesRecordDecoder.partLength();
        }
        return first;
    }

    private RefusalCode refusalOf(final PlaceMatchDecoder command, final QueueState state)
    {
        if (players == 0 || command.matchId() <= 0 || command.seatsMax() < players)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (state != QueueState.OPEN)
        {
            return state == QueueState.PAUSED ? RefusalCode.QUEUE_PAUSED : RefusalCode.QUEUE_UNKNOWN;
        }
        final int typeIndex = command.offset() + PlaceMatchDecoder.gameTypeEncodingOffset();
        final long typeHead = GameTypes.head(command.buffer(), typeIndex);
        final long typeTail = GameTypes.tail(command.buffer(), typeIndex);
        // Full tables of journeys must not stop the matches that can do without a journey.
        isJourney |= command.instanceId() == 0 &&
            placement.hasEdition(directories.gameTypes().numberOf(typeHead, typeTail)) && hasRoomForJourney();
        if (!matches.hasRoomFor(players) || !hasRoomForGroups())
        {
            return RefusalCode.INSTANCES_FULL;
        }
        return command.instanceId() != 0 ? refusalOfBackfill(command) : refusalOfNew(typeHead, typeTail, command);
    }

    private boolean hasRoomForGroups()
    {
        return isJourney ? hasRoomForJourney() : seats.groups().hasRoomFor(parties.members());
    }

    /** A journey stores the attributes of its players until their offers, and backfill may store them too. */
    private boolean hasRoomForJourney()
    {
        return seats.journeys().hasRoomFor(players) &&
            directories.bytes().hasRoom(BytesPurpose.ATTRIBUTES, 2 * attributeBytes);
    }

    /**
     * A ticket that fits no version ends, since it would spoil each further match. A ticket that fits only the trial
     * waits on, and its match node keeps it apart from the other players of this match.
     */
    private RefusalCode refusalOfNew(final long typeHead, final long typeTail, final PlaceMatchDecoder command)
    {
        final IntArrayList all = placement.newPlayers();
        for (int i = 0; i < players; i++)
        {
            all.addInt(roster[i]);
        }
        final RefusalCode refusal = placement.find(typeHead, typeTail, command.seatsMax(), Node.hashOfRegion(region));
        if (refusal == RefusalCode.CLIENT_OUTDATED)
        {
            final int type = directories.gameTypes().numberOf(typeHead, typeTail);
            final int trial = directories.versions().gameIn(VersionState.TRIAL, type);
            refuseUnfit(directories.clientTypes().liveGameFor(ClientTypes.UNKNOWN, type));
            for (int i = 0; i < players; i++)
            {
                if (refused.containsLong(directories.users().id(roster[i])) && !isTicketFitFor(trial, i))
                {
                    tickets.end(roster[i], 0, refusal, CauseText.NONE);
                }
            }
        }
        return refusal;
    }

    private boolean isTicketFitFor(final int game, final int player)
    {
        boolean isFit = game != Slab.NONE;
        for (int i = 0; i < players && isFit; i++)
        {
            isFit = !parties.areTogether(player, i) || directories.clientTypes().isChoice(roster[i], game);
        }
        return isFit;
    }

    /** Adds the players whose clients cannot read a game to the refused ones. Returns true if there are any. */
    private boolean refuseUnfit(final int game)
    {
        for (int i = 0; i < players; i++)
        {
            if (!directories.clientTypes().isChoice(roster[i], game))
            {
                refused.addLong(directories.users().id(roster[i]));
            }
        }
        return !refused.isEmpty();
    }

    private RefusalCode refusalOfBackfill(final PlaceMatchDecoder command)
    {
        if (!matches.mayFill(command.instanceId(), command.generation()))
        {
            return RefusalCode.BACKFILL_STALE;
        }
        final InstanceDirectory instances = directories.instances();
        final int instance = instances.byId(command.instanceId());
        final Node gameNode = directories.nodes().byId(instances.nodeId(instance));
        final int typeIndex = command.offset() + PlaceMatchDecoder.gameTypeEncodingOffset();
        final int type = directories.gameTypes().numberOf(GameTypes.head(command.buffer(), typeIndex),
            GameTypes.tail(command.buffer(), typeIndex));
        // A new version of the queue may have another game.
        return type != instances.type(instance) || !gameNode.isOpen() || gameNode.isSuspended() ||
            instances.versions().isOld(instance) ||
            instances.seatsTakenCount(instance) + players > instances.seatsMax(instance) ?
            RefusalCode.BACKFILL_STALE :
            refuseUnfit(instances.versions().gameOf(instance)) ? RefusalCode.CLIENT_OUTDATED :
            gameNode.isResponsive() ? refusalOfBlocks(command.instanceId()) : RefusalCode.GAME_NODES_FULL;
    }

    /** A match node has the blocks of its tickets, but not those of the players of a running instance. */
    private RefusalCode refusalOfBlocks(final long instanceId)
    {
        final UserDirectory users = directories.users();
        RefusalCode refusal = RefusalCode.NONE;
        for (int i = 0; i < players; i++)
        {
            int seated = users.firstIn(instanceId);
            while (seated != UserDirectory.NONE &&
                (users.isSpectator(seated) || !blocks.has(users.accountId(seated), users.accountId(roster[i]))))
            {
                seated = users.nextIn(seated);
            }
            if (seated != UserDirectory.NONE)
            {
                refused.addLong(users.id(roster[i]));
                refusal = RefusalCode.FRIEND_BLOCKED;
            }
        }
        return refusal;
    }

    private int open(final PlaceMatchDecoder command)
    {
        final InstanceDirectory instances = directories.instances();
        final int instance = placement.open(clock.nowMs(), false);
        instances.reserveForMatch(instance, command.matchId());
        matches.open(instances.id(instance), command, region);
        gameEvents.startInstance(
            instance, Hash64.of(instances.id(instance), clock.timestampMs()), command.queue(), parameters);
        return instance;
    }
}
