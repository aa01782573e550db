package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.seat.Causes;
import io.muster.codecs.seat.RoomLimits;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Applies the requests that create and join rooms to the model. Only random codes and ids are from the engine. */
final class ModelRooms
{
    private static final long GUESS_INTERVAL_MS = 10_000;
    private static final int GUESSES_AHEAD_MAX = 4;
    private static final int CREATES_AHEAD_MAX = 9;
    private static final int ROOMS_TRIED_MAX = 16;

    private final MasterModel model;
    private final ModelUsers users;
    private final ModelRequests requests;

    /** The part of a request that must be equal for join or create. */
    record RoomKind(long type, int seats, List<String> attributes, List<Byte> parameters)
    {
        RoomKind withSeats(final int newSeats)
        {
            return new RoomKind(type, newSeats, attributes, parameters);
        }
    }

    ModelRooms(final MasterModel model, final ModelUsers users, final ModelRequests requests)
    {
        this.model = model;
        this.users = users;
        this.requests = requests;
    }

    void on(final ModelUser user, final CreateDecoder request)
    {
        final List<String> attributes = new ArrayList<>();
        request.attributes().forEach((it) -> attributes.add(it.name() + " " + it.kind() + " " + it.value()));
        final byte[] parameters = new byte[request.parametersLength()];
        request.getParameters(parameters, 0, parameters.length);
        final long type = GameTypes.head(request.buffer(), request.offset() + CreateDecoder.gameTypeEncodingOffset());

        create(user, kindOf(type, request.seatsMax(), attributes, parameters), request.joinDataLength());
    }

    void on(final ModelUser user, final CreateRoomDecoder request)
    {
        final List<String> attributes = new ArrayList<>();
        request.attributes().forEach((it) -> attributes.add(it.name() + " " + it.kind() + " " + it.value()));
        final byte[] parameters = new byte[request.parametersLength()];
        request.getParameters(parameters, 0, parameters.length);
        final long type =
            GameTypes.head(request.buffer(), request.offset() + CreateRoomDecoder.gameTypeEncodingOffset());
        final RoomKind kind = kindOf(type, request.seatsMax(), attributes, parameters);

        final boolean joinsExisting = user.instance == null && request.joinsExisting() == BooleanType.TRUE;
        if (joinsExisting && model.foreign.lacksBlocks(user))
        {
            users.refuse(user, RefusalCode.BLOCKS_UNKNOWN);
            return;
        }
        final ModelInstance existing = joinsExisting ? openRoomOf(user, kind) : null;
        if (existing != null)
        {
            requests.offer(user, existing, user.requestSeq, request.joinDataLength());
            return;
        }
        final boolean isGuarded = model.featureLevel >= Capability.GUARDED_ROOMS.level();
        final boolean hasCode = request.hasCode() == BooleanType.TRUE;
        final boolean hasSecretId = isGuarded && !hasCode && request.isUnlisted() == BooleanType.TRUE;
        final List<ForeignMessages.SeatOffer> offers = model.foreign.offers();
        if (hasSecretId && !offers.isEmpty())
        {
            model.nextInstanceId = Math.max(model.nextInstanceId, offers.getFirst().instanceId());
        }
        final ModelInstance created = create(user, kind, request.joinDataLength());
        if (created != null)
        {
            model.nextInstanceId = hasSecretId ? model.foreign.nextIdAfter(created.id) : model.nextInstanceId;
            created.isUnlisted = request.isUnlisted() == BooleanType.TRUE || isGuarded && hasCode && !joinsExisting;
            created.code = hasCode ? model.foreign.codeOf(created.id) : 0;
        }
    }

    private static RoomKind kindOf(
        final long type, final int seats, final List<String> attributes, final byte[] parameters)
    {
        return new RoomKind(type, seats, attributes.stream().sorted().toList(),
            IntStream.range(0, parameters.length).mapToObj((i) -> parameters[i]).toList());
    }

    private ModelInstance openRoomOf(final ModelUser user, final RoomKind asked)
    {
        final RoomKind kind = asked.seats != 0 ? asked : asked.withSeats(model.nodes.values().stream()
            .filter((node) -> node.isUp && node.games.containsKey(asked.type))
            .mapToInt((node) -> node.games.get(asked.type).seatsMax()).findFirst().orElse(0));
        return model.instances.values().stream()
            .filter((it) -> kind.equals(it.kind) && it.takesStrangers() && it.freeSeat() >= 0)
            .filter((it) -> !model.isRetired(it))
            .limit(ROOMS_TRIED_MAX)
            .filter((it) -> requests.isResponsive(it.node) && refusalOfBlocks(user, it, true) == RefusalCode.NONE)
            .findFirst().orElse(null);
    }

    /** Returns null after a refusal. */
    private ModelInstance create(final ModelUser user, final RoomKind kind, final int joinBytes)
    {
        final ModelRequests.Placement placement = requests.placeNear(user, kind.type, kind.seats);
        final boolean isTooFast =
            user.createsUntilMs - model.nowMs > CREATES_AHEAD_MAX * model.settings.createIntervalMs();
        final RefusalCode refusal =
            user.instance != null ? refusalOfSeat(user) : isTooFast ? RefusalCode.RATE_LIMITED : placement.refusal();
        if (refusal != RefusalCode.NONE)
        {
            users.refuse(user, refusal);
            return null;
        }
        user.createsUntilMs = Math.max(user.createsUntilMs, model.nowMs) + model.settings.createIntervalMs();
        final ModelInstance instance = requests.open(placement,
            kind.attributes.size() * StartInstanceEncoder.AttributesEncoder.sbeBlockLength() + kind.parameters.size());
        instance.kind = kind.withSeats(placement.seats());
        requests.offer(user, instance, user.requestSeq, joinBytes);
        return instance;
    }

    private static RefusalCode refusalOfSeat(final ModelUser user)
    {
        return user.isPending() ? RefusalCode.REQUEST_PENDING : RefusalCode.ALREADY_SEATED;
    }

    void on(final ModelUser user, final JoinDecoder request)
    {
        join(user, request.instanceId(), 0, false, request.joinDataLength());
    }

    void on(final ModelUser user, final JoinRoomDecoder request)
    {
        join(user, request.instanceId(), request.code(), request.isSpectator() == BooleanType.TRUE,
            request.joinDataLength());
    }

    private void join(
        final ModelUser user, final long instanceId, final long code, final boolean isSpectator, final int joinBytes)
    {
        final ModelInstance instance = code == 0 ? model.instances.get(instanceId) :
            model.instances.values().stream().filter((it) -> it.code == code).findFirst().orElse(null);
        RefusalCode refusal = user.instance != null ? refusalOfSeat(user) :
            code == 0 ? refusalOfId(user, instance, instanceId) : guess(user, instance);
        if (refusal == RefusalCode.NONE)
        {
            final RefusalCode blocked = refusalOfBlocks(user, instance, false);
            refusal = instance.endReason == null && blocked != RefusalCode.NONE ?
                blocked : refusalOf(instance, isSpectator);
        }
        if (refusal != RefusalCode.NONE)
        {
            users.refuse(user, refusal);
        }
        else
        {
            requests.offerAt(user, instance, isSpectator ? RoomLimits.SPECTATOR_SEAT : instance.freeSeat(),
                user.requestSeq, joinBytes);
        }
    }

    private RefusalCode refusalOfBlocks(final ModelUser user, final ModelInstance instance, final boolean isMutual)
    {
        final List<ModelUser> players = user.accountId == 0 ?
            List.of() : instance.users.stream().filter((it) -> !it.isSpectator()).toList();
        if (players.stream().filter((it) -> !model.foreign.lacksBlocks(it))
            .anyMatch((it) -> model.foreign.hasBlocked(it, user) || isMutual && model.foreign.hasBlocked(user, it)))
        {
            return RefusalCode.INSTANCE_LOCKED;
        }
        return players.stream().anyMatch(model.foreign::lacksBlocks) ? RefusalCode.BLOCKS_UNKNOWN : RefusalCode.NONE;
    }

    private RefusalCode refusalOfId(final ModelUser user, final ModelInstance instance, final long instanceId)
    {
        final boolean isGuess = model.featureLevel >= Capability.GUARDED_ROOMS.level() && instanceId > 0 &&
            instanceId < model.nextInstanceId && (instance == null || instance.isUnlisted);
        if (isGuess && guess(user, instance) != RefusalCode.NONE)
        {
            return RefusalCode.INSTANCE_ENDED;
        }
        if (instance == null)
        {
            return instanceId > 0 && instanceId < model.nextInstanceId ?
                RefusalCode.INSTANCE_ENDED : RefusalCode.INSTANCE_UNKNOWN;
        }
        return instance.isUnlisted && instance.code != 0 ? RefusalCode.INSTANCE_UNKNOWN : RefusalCode.NONE;
    }

    private RefusalCode guess(final ModelUser user, final ModelInstance instance)
    {
        if (user.guessesUntilMs - model.nowMs > GUESSES_AHEAD_MAX * GUESS_INTERVAL_MS)
        {
            return RefusalCode.CODES_TOO_MANY;
        }
        if (instance == null)
        {
            user.guessesUntilMs = Math.max(user.guessesUntilMs, model.nowMs) + GUESS_INTERVAL_MS;
        }
        return instance == null ? RefusalCode.CODE_UNKNOWN : RefusalCode.NONE;
    }

    private RefusalCode refusalOf(final ModelInstance instance, final boolean isSpectator)
    {
        if (instance.endReason != null)
        {
            return Causes.codeOf(instance.endReason);
        }
        final int spectatorsMax = instance.spectatorsMax == 0 ? RoomLimits.SPECTATORS_MAX : instance.spectatorsMax;
        if (isSpectator && instance.users.size() - instance.seatsTaken() >= spectatorsMax)
        {
            return RefusalCode.SPECTATORS_FULL;
        }
        if (!isSpectator && (instance.freeSeat() < 0 || instance.isLocked))
        {
            return instance.freeSeat() < 0 ? RefusalCode.INSTANCE_FULL : RefusalCode.INSTANCE_LOCKED;
        }
        return !instance.node.isOpen() ? RefusalCode.NODE_DRAINING :
            instance.node.isSuspended ? RefusalCode.INSTANCE_UNAVAILABLE :
            requests.isResponsive(instance.node) ? RefusalCode.NONE : RefusalCode.GAME_NODES_FULL;
    }
}
