package io.muster.master.engine.area;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.Capability;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TravelDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.slab.Slab.NONE;

/** The master's part of areas. It checks the commands and requests, and chooses the instance that a player goes to. */
public final class Areas implements SeatFeature
{
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final IntArrayList members = new IntArrayList();
    private final LongArrayList mates = new LongArrayList();
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final AreaDirectory areas;
    private final Layers layers;
    private final Transfers transfers;
    private final Placement placement;
    private final SeatRequests requests;
    private final SeatAssigner seats;
    private final Parties parties;
    private final PlayerMessages players;
    private final FeatureLevel level;

    /** The instance that {@link #choose} has found. */
    private int target;

    /** @param directories receives the tables of areas, layers and transfers. */
    public Areas(
        final Directories directories,
        final Events events,
        final Placement placement,
        final SeatRequests requests,
        final SeatAssigner seats,
        final Parties parties,
        final LogClock clock)
    {
        users = directories.users();
        instances = directories.instances();
        players = events.players();
        level = directories.settings().level();
        this.placement = placement;
        this.requests = requests;
        this.seats = seats;
        this.parties = parties;
        areas = new AreaDirectory(directories.tables());
        layers = new Layers(directories, areas, placement, requests, events.games(), clock);
        transfers = new Transfers(directories, layers, seats, parties, events, clock);
        seats.serve(transfers);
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

    public void on(final int user, final TravelDecoder request)
    {
        final RefusalCode refusal = choose(user, request.area(), request.instanceId());
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }

        users.replies().setSeatRequest(user, users.requestSeq(user));
        if (users.instanceId(user) == 0)
        {
            request.wrapJoinData(joinData);
            users.seat(user, instances.id(target), instances.takeSeat(target));
            seats.offerTaken(user, joinData, parties.partyIdOf(user), ArrivalKind.JOINED);
        }
        else
        {
            transfers.begin(user, target);
        }
    }

    /** @param user of the seat that the command is about, or NONE. */
    public void on(final int user, final RequestTransferDecoder command)
    {
        if (user == NONE)
        {
            return;
        }

        final RefusalCode refusal = choose(user, command.toArea(), command.toInstanceId());
        if (refusal == RefusalCode.NONE)
        {
            transfers.begin(user, target);
        }
        else
        {
            transfers.send(user, 0, command.toArea(), command.toInstanceId(), refusal);
        }
    }

    /** @param user of the seat that the command is about, or NONE. */
    public void on(final int user, final SeatHandedOverDecoder command)
    {
        if (user != NONE && users.isSeated(user) && !users.isSpectator(user))
        {
            transfers.on(user, command);
        }
    }

    /** A layer may open here, so the caller must give the user a seat in the {@link #target}. */
    private RefusalCode choose(final int user, final long area, final long instanceId)
    {
        final long presentId = users.instanceId(user);
        final RefusalCode refusal = presentId == 0 ? RefusalCode.NONE : transfers.refusalOf(user);
        if (refusal != RefusalCode.NONE)
        {
            return refusal;
        }

        if (area != Keyword.NONE)
        {
            final RefusalCode code = layers.choose(user, area, presentId, matesOf(user));
            target = layers.chosen();
            return code;
        }

        final RefusalCode code =
            presentId != 0 && instanceId == presentId ? RefusalCode.ALREADY_THERE :
            requests.refusalOfJoin(user, instanceId);
        target = instances.byId(instanceId);
        return code == RefusalCode.NONE && !instances.isRunning(target) ? RefusalCode.INSTANCE_UNAVAILABLE : code;
    }

    private LongArrayList matesOf(final int user)
    {
        parties.listOthers(user, members);
        mates.clear();
        for (int i = 0; i < members.size(); i++)
        {
            mates.addLong(transfers.destinationOf(members.getInt(i)));
        }

        return mates;
    }

    @Override
    public void onSeatGranted(final int user)
    {
        transfers.onSeated(user);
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
        final IntArrayList idle = layers.takeIdle();
        for (int i = 0; i < idle.size(); i++)
        {
            seats.end(idle.getInt(i), SeatReason.ABANDONED, 0);
        }
    }
}
