package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.FollowPartyDecoder;
import io.muster.codecs.HandOverWaitsDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TravelDecoder;
import io.muster.codecs.TravelWithPartyDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.slab.Slab.NONE;

/** The master's part of areas. It checks the commands and requests, and chooses the instance that a player goes to. */
public final class Areas implements SeatFeature
{
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final AreaDirectory areas;
    private final Layers layers;
    private final Targets targets;
    private final Transfers transfers;
    private final Journeys journeys;
    private final GroupRequests groups;
    private final WaitingEntries waiting;
    private final WaitingEntries.Entering alone = this::enter;
    private final WaitingEntries.Entering withParty;
    private final Placement placement;
    private final SeatAssigner seats;
    private final Parties parties;
    private final PlayerMessages players;
    private final FeatureLevel level;

    /** @param directories receives the tables of areas, layers, transfers and journeys. */
    public Areas(
        final Directories directories,
        final Events events,
        final Placement placement,
        final AreaNeighbours neighbours,
        final LogClock clock)
    {
        users = directories.users();
        instances = directories.instances();
        players = events.players();
        level = directories.settings().level();
        this.placement = placement;
        seats = neighbours.seats();
        parties = neighbours.parties();
        areas = new AreaDirectory(directories.tables());
        layers = new Layers(directories, areas, placement, neighbours.requests(), events.games(), clock);
        transfers = new Transfers(directories, layers, neighbours, events, clock);
        targets = new Targets(directories, layers, transfers, neighbours);
        final Creations creations = new Creations(directories.tables(), events.outboxes());
        journeys = new Journeys(directories, transfers, new JourneyEvents(directories, transfers.travellers(), events),
            creations, neighbours, clock);
        groups = new GroupRequests(directories, targets, journeys, creations, neighbours, clock);
        withParty = groups::enter;
        waiting = new WaitingEntries(directories, players, placement, clock);
        final GameTypeDirectory types = directories.gameTypes();
        neighbours.requests().serve((type) -> areas.hasGame(types.head(type), types.tail(type)) ||
            neighbours.matchmaking().hasQueueOf(types.head(type), types.tail(type)));
        seats.serve(transfers, journeys);
    }

    /** Returns the part that handles the requests of groups. */
    public GroupRequests groups()
    {
        return groups;
    }

    /** Returns the refusal of a definition, or APPLIED: then {@link #apply} must follow. */
    public ApplyResult refusalOf(final DefineAreaDecoder command)
    {
        if (level.has(Capability.CHECKED_AREA_CHANGES) && areas.isStale(command))
        {
            return ApplyResult.AREA_STALE;
        }

        final boolean exists = areas.byName(command.area()) != NONE;
        if (command.layersMax() == 0)
        {
            return exists ? ApplyResult.APPLIED : ApplyResult.AREA_UNKNOWN;
        }

        final InstanceRequest request = areas.requestOf(command);
        if (request == null || !Keyword.isKeyword(command.area()))
        {
            return ApplyResult.MALFORMED;
        }

        placement.newPlayers();
        final RefusalCode code = placement.find(request.typeHead(), request.typeTail(), request.seats());
        return code == RefusalCode.GAME_TYPE_UNKNOWN ? ApplyResult.GAME_TYPE_UNKNOWN :
            code == RefusalCode.SEATS_OUT_OF_RANGE ? ApplyResult.SEATS_OUT_OF_RANGE :
            !exists && areas.table.slab().isFull() ? ApplyResult.AREAS_FULL : ApplyResult.APPLIED;
    }

    public void apply(final DefineAreaDecoder command)
    {
        delete(command.area());
        if (command.layersMax() > 0)
        {
            areas.add(command);
        }
    }

    public boolean isLayer(final int instance)
    {
        return layers.areaOf(instances.id(instance)) != Keyword.NONE;
    }

    /** Deletes an area, if it exists. */
    public void delete(final long name)
    {
        if (areas.byName(name) != NONE)
        {
            areas.table.remove(areas.byName(name));
        }
    }

    /** True if {@link #apply} can take a definition of a version, whose game may not run yet. */
    public boolean isWellFormed(final DefineAreaDecoder definition)
    {
        return Keyword.isKeyword(definition.area()) && areas.requestOf(definition) != null;
    }

    /** Returns the number of areas that can be added; {@link Integer#MAX_VALUE} if this one exists. */
    public int roomFor(final DefineAreaDecoder definition)
    {
        return areas.byName(definition.area()) != NONE ? Integer.MAX_VALUE : areas.table.slab().room();
    }

    /** Allows travel before the first players get their seats. At level 7 only a game with an edition has that. */
    public void on(final Node from, final InstanceStartedDecoder command)
    {
        final int instance = instances.byId(command.instanceId());
        final boolean mayTravel = level.has(Capability.ONE_BEHAVIOUR) || level.has(Capability.GROUP_TRAVEL) &&
            command.edition() != 0 && command.edition() != InstanceStartedDecoder.editionNullValue();
        if (mayTravel && instance != NONE && !instances.isRunning(instance) &&
            instances.nodeId(instance) == from.nodeId())
        {
            instances.rooms().allowTravel(instance, isLayer(instance));
        }
    }

    public void on(final int user, final TravelDecoder request)
    {
        request.wrapJoinData(joinData);
        travel(user, request.area(), request.instanceId(), joinData, false);
    }

    public void on(final int user, final TravelWithPartyDecoder request)
    {
        request.wrapJoinData(joinData);
        travel(user, request.area(), request.instanceId(), joinData, true);
    }

    public void on(final int user, final FollowPartyDecoder request)
    {
        if (parties.partyIdOf(user) == 0)
        {
            players.refuse(user, RefusalCode.NOT_IN_PARTY);
            return;
        }

        request.wrapJoinData(joinData);
        travel(user, Keyword.NONE, targets.instanceOfParty(user),
            joinData.capacity() == 0 ? parties.joinDataOf(user) : joinData, false);
    }

    private void travel(
        final int user, final long area, final long instanceId, final DirectBuffer playerBytes, final boolean isOfParty)
    {
        waiting.cancel(user);
        final RefusalCode refusal =
            (isOfParty ? withParty : alone).enter(user, users.requestSeq(user), area, instanceId, playerBytes);
        if (refusal != RefusalCode.NONE)
        {
            waiting.waitOrRefuse(user, refusal, area, isOfParty, playerBytes);
        }
    }

    /** Returns the number of a user's request that waits for a game node, or 0. */
    public long waitingRequestOf(final int user)
    {
        return waiting.requestSeqOf(user);
    }

    private RefusalCode enter(
        final int user, final long requestSeq, final long area, final long instanceId, final DirectBuffer playerBytes)
    {
        final RefusalCode refusal = choose(user, area, instanceId, true);
        if (refusal != RefusalCode.NONE)
        {
            return refusal;
        }

        final int target = targets.chosen();
        users.replies().setSeatRequest(user, requestSeq);
        if (users.instanceId(user) == 0)
        {
            seats.offer(user, target, playerBytes, SeatAssigner.NO_BYTES, (short)0, parties.partyIdOf(user));
        }
        else
        {
            transfers.begin(user, target);
        }
        return RefusalCode.NONE;
    }

    /** @param user of the seat that the command is about, or NONE. */
    public void on(final int user, final RequestTransferDecoder command)
    {
        if (user == NONE)
        {
            return;
        }

        final RefusalCode refusal = choose(user, command.toArea(), command.toInstanceId(), false);
        if (refusal == RefusalCode.NONE)
        {
            transfers.begin(user, targets.chosen());
        }
        else
        {
            transfers.send(user, 0, command.toArea(), command.toInstanceId(), refusal);
        }

        // Only the player can remove this cause, and its game may pass on nothing.
        if (refusal == RefusalCode.CLIENT_OUTDATED && level.has(Capability.ONE_BEHAVIOUR))
        {
            journeys.events().transferFailed(user, refusal, users.id(user), CauseText.NONE);
        }
    }

    /** @param user of the seat that the command is about, or NONE. */
    public void on(final int user, final SeatHandedOverDecoder command)
    {
        if (user != NONE && users.isSeated(user) && !users.isSpectator(user))
        {
            journeys.on(user, command);
        }
    }

    /** @param user of the seat that the command is about, or NONE. */
    public void on(final int user, final HandOverWaitsDecoder command)
    {
        if (user != NONE)
        {
            journeys.onSilent(user, command.transferId());
        }
    }

    /** A layer may open here, so the caller must give the user a seat in the chosen instance. */
    private RefusalCode choose(final int user, final long area, final long instanceId, final boolean isOwnRequest)
    {
        final RefusalCode refusal = users.instanceId(user) == 0 ? RefusalCode.NONE : transfers.refusalOf(user);
        return refusal != RefusalCode.NONE ?
            refusal : targets.choose(user, Companions.NONE, area, instanceId, isOwnRequest);
    }

    @Override
    public void onSeatGranted(final int user)
    {
        transfers.onSeated(user);
        journeys.onSeated(user);
    }

    @Override
    public void onUserDetached(final int user)
    {
        journeys.onDetached(user);
    }

    @Override
    public void onInstanceClosed(final int instance)
    {
        transfers.onInstanceClosed(instance);
        layers.onClosed(instances.id(instance));
    }

    @Override
    public void tick()
    {
        transfers.tick();
        journeys.tick();
        waiting.tick(alone, withParty);
        final IntArrayList idle = layers.takeIdle();
        for (int i = 0; i < idle.size(); i++)
        {
            seats.end(idle.getInt(i), SeatReason.ABANDONED, 0);
        }
    }
}
