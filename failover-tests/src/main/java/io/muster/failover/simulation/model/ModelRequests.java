package io.muster.failover.simulation.model;

import io.muster.codecs.Capability;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.codecs.UserUnseatedEncoder;
import io.muster.codecs.seat.Causes;
import io.muster.failover.simulation.event.EventFields;
import io.muster.game.GameType;

import java.nio.charset.StandardCharsets;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Applies the requests of players, and the replies of games, to the model. */
final class ModelRequests
{
    private static final int UNANSWERED_MAX = 8;

    private final MasterModel model;
    private final ModelUsers users;

    /** The node and the seats for a new instance, unless there is a refusal. */
    record Placement(RefusalCode refusal, ModelNode node, long type, int seats)
    {
    }

    ModelRequests(final MasterModel model, final ModelUsers users)
    {
        this.model = model;
        this.users = users;
    }

    /** Returns the user if its UserRequest is new, or null. */
    ModelUser begin(final ModelNode from, final UserRequestDecoder request, final int template, final int playerVersion)
    {
        final long requestSeq = request.requestSeq();
        final ModelUser user = model.users.get(request.userId());
        if (user == null || user.session != from)
        {
            ModelMailbox.refuseOnce(model.events, from, request.userId(), requestSeq,
                user == null ? RefusalCode.USER_UNKNOWN : RefusalCode.USER_MOVED);
            return null;
        }
        user.mailbox.onAck(request.ackedEventSeq());
        if (requestSeq <= user.requestSeq)
        {
            if (!user.unanswered.contains(requestSeq) && !user.mailbox.sendAnswer(requestSeq))
            {
                ModelMailbox.refuseOnce(model.events, from, user.id, requestSeq, RefusalCode.REQUEST_STALE);
            }
            return null;
        }
        // The master cannot read a request that its level lacks, so that request acknowledges nothing.
        if (FRAMES.sinceVersion(template) <= model.featureLevel)
        {
            user.mailbox.acknowledgeByRequest(playerVersion < 2 ? 1 : UNANSWERED_MAX);
        }
        user.requestSeq = requestSeq;
        user.unanswered.add(requestSeq);
        model.touched.add(user);
        return user;
    }

    /** Selects the game node for an instance. @param seats 0 for the default of the game. */
    Placement place(final long type, final int seats)
    {
        return placeIn("", type, seats);
    }

    /** Prefers the region of a user. The model knows no order of the other regions. */
    Placement placeNear(final ModelUser user, final long type, final int seats)
    {
        final Placement near = placeIn(user.session.region, type, seats);
        return near.refusal == RefusalCode.NONE ? near : place(type, seats);
    }

    private Placement placeIn(final String region, final long type, final int seats)
    {
        RefusalCode refusal = RefusalCode.GAME_TYPE_UNKNOWN;
        ModelNode best = null;
        for (final ModelNode node : model.nodes.values())
        {
            final ModelNode.GameTypeLimits offer = node.isUp && !node.isDraining() ? node.games.get(type) : null;
            if (offer != null && (region.isEmpty() || region.equals(node.region)))
            {
                final boolean hasSeats = offer.seatsFor(seats) != 0;
                final boolean hasRoom = hasSeats && node.load() < node.capacity && isResponsive(node) &&
                    !node.isSuspended && !model.versions.lacks(node, type, model.nextInstanceId);
                refusal = hasRoom || refusal == RefusalCode.NONE ? RefusalCode.NONE :
                    hasSeats || refusal == RefusalCode.GAME_NODES_FULL ?
                        RefusalCode.GAME_NODES_FULL : RefusalCode.SEATS_OUT_OF_RANGE;
                best = hasRoom && (best == null || isBetter(node, best)) ? node : best;
            }
        }
        if (refusal == RefusalCode.NONE && model.instances.size() == model.settings.instancesMax())
        {
            refusal = RefusalCode.INSTANCES_FULL;
        }
        return new Placement(refusal, best, type, best == null ? 0 : best.games.get(type).seatsFor(seats));
    }

    boolean isResponsive(final ModelNode node)
    {
        return node.bytes() <= model.settings.outboxBytesMax() / 2;
    }

    private boolean isBetter(final ModelNode node, final ModelNode other)
    {
        final boolean isRolled = model.operations().isRolled(node);
        if (isRolled != model.operations().isRolled(other))
        {
            return isRolled;
        }
        return node.load() < other.load() || node.load() == other.load() && node.id < other.id;
    }

    ModelInstance open(final Placement placement, final int parametersBytes)
    {
        final ModelNode node = placement.node;
        final ModelInstance instance =
            new ModelInstance(model.nextInstanceId++, node, placement.type, placement.seats, model.nowMs);
        instance.version = model.foreign.versionOf(instance.id);
        model.instances.put(instance.id, instance);
        node.instances.put(instance.id, instance);
        model.events.send(node,
            EventFields.of(StartInstanceEncoder.TEMPLATE_ID, instance.id, placement.type, placement.seats),
            StartInstanceEncoder.AttributesEncoder.HEADER_SIZE + StartInstanceEncoder.parametersHeaderLength() +
            parametersBytes);

        return instance;
    }

    /**
     * @param requestSeq the request that waits for the seat, or 0.
     * @param dataBytes  length of the join data and the ticket together.
     */
    void offer(final ModelUser user, final ModelInstance instance, final long requestSeq, final int dataBytes)
    {
        offerAt(user, instance, instance.freeSeat(), requestSeq, dataBytes);
    }

    void offerAt(
        final ModelUser user, final ModelInstance instance, final int seat, final long requestSeq, final int dataBytes)
    {
        model.foreign.catchUp();
        user.offerSeq = user.eventSeq;
        user.instance = instance;
        user.seat = seat;
        user.isAccepted = false;
        user.seatRequestSeq = requestSeq;
        if (!user.isSpectator())
        {
            instance.seats[seat] = user;
        }
        instance.users.add(user);
        model.touched.add(user);
        model.events.send(instance.node,
            EventFields.of(OfferSeatEncoder.TEMPLATE_ID, instance.id, user.id, user.seat, user.name.hashCode()),
            OfferSeatEncoder.nameHeaderLength() + user.name.getBytes(StandardCharsets.UTF_8).length +
                OfferSeatEncoder.joinDataHeaderLength() + MasterModel.dataBytes(0) + dataBytes);
    }

    void leave(final ModelUser user, final long instanceId)
    {
        if (user.isPending() || user.instance == null || user.instance.id != instanceId)
        {
            users.refuse(user, user.isPending() ? RefusalCode.REQUEST_PENDING : RefusalCode.NOT_SEATED);
        }
        else
        {
            users.vacate(user, SeatReason.LEFT);
            users.send(user, EventFields.of(UserUnseatedEncoder.TEMPLATE_ID,
                user.id, user.requestSeq, user.mailbox.nextEventSeq(),
                instanceId, SeatReason.LEFT.value()));
            user.mailbox.closed(user.requestSeq, instanceId, SeatReason.LEFT, 0);
        }
    }

    private ModelInstance hosted(final ModelNode from, final long instanceId)
    {
        final ModelInstance instance = model.instances.get(instanceId);
        return instance != null && instance.node == from ? instance : null;
    }

    ModelUser offered(final ModelNode from, final long instanceId, final long userId, final long offerSeq)
    {
        final ModelInstance instance = hosted(from, instanceId);
        final ModelUser user = instance == null ? null : model.users.get(userId);
        return user != null && user.instance == instance && (offerSeq < 0 || offerSeq == user.offerSeq) ? user : null;
    }

    void started(final ModelNode from, final long instanceId, final int graceSeconds)
    {
        final ModelInstance instance = hosted(from, instanceId);
        if (instance != null && !instance.isRunning)
        {
            instance.isRunning = true;
            if (graceSeconds <= GameType.GRACE_SECONDS_MAX)
            {
                instance.graceMs = graceSeconds * 1_000L;
            }
            instance.users.forEach(this::seatIfAccepted);
        }
    }

    private void seatIfAccepted(final ModelUser user)
    {
        if (user.isSeated())
        {
            seated(user);
        }
    }

    private void seated(final ModelUser user)
    {
        final ModelInstance in = user.instance;
        users.send(user, EventFields.of(UserSeatedEncoder.TEMPLATE_ID, user.id, user.seatRequestSeq,
            user.mailbox.nextEventSeq(), in.id, in.node.id, in.type, user.seat, in.seats.length));
        user.mailbox.granted(user.seatRequestSeq);
        user.seatRequestSeq = 0;
        model.touched.add(user);
        model.transfers.end(user, RefusalCode.NONE);
    }

    void notStarted(final ModelNode from, final long instanceId, final RefusalCode code)
    {
        final ModelInstance instance = hosted(from, instanceId);
        if (instance != null && !instance.isRunning)
        {
            users.close(instance, SeatReason.INSTANCE_ENDED,
                code == RefusalCode.NONE ? RefusalCode.INSTANCE_NOT_STARTED : code);
        }
    }

    void on(final ModelNode from, final InstanceOverDecoder command)
    {
        final ModelInstance instance = hosted(from, command.instanceId());
        if (instance != null)
        {
            instance.endTextBytes = command.reason() == instance.endReason ? instance.endTextBytes : 0;
            instance.endReason = reasonOf(command.reason(), SeatReason.INSTANCE_ENDED);
            model.endingSinceMs.remove(instance);
        }
    }

    private SeatReason reasonOf(final SeatReason sent, final SeatReason defaultReason)
    {
        return sent != SeatReason.NULL_VAL && sent != SeatReason.SBE_UNKNOWN ? sent : defaultReason;
    }

    void on(final ModelNode from, final InstanceEndedDecoder command)
    {
        final ModelInstance instance = hosted(from, command.instanceId());
        if (instance != null)
        {
            final SeatReason reason = reasonOf(command.reason(), SeatReason.INSTANCE_ENDED);
            users.close(instance, reason, Causes.codeOf(reason));
        }
    }

    void on(final ModelNode from, final SeatAcceptedDecoder command)
    {
        final ModelUser user = offered(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user != null && !user.isAccepted)
        {
            user.isAccepted = true;
            model.touched.add(user);
            seatIfAccepted(user);
        }
    }

    void on(final ModelNode from, final SeatDeclinedDecoder command)
    {
        final ModelUser user = offered(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user != null && !user.isAccepted && from.savedIncarnation == 0)
        {
            final boolean hasCode = command.code() != RefusalCode.NONE && command.code() != RefusalCode.NULL_VAL;
            final SeatReason end = user.instance.endReason;
            final boolean isEnding = command.code() == RefusalCode.INSTANCE_ENDED &&
                model.featureLevel >= Capability.ONE_BEHAVIOUR.level() && model.transfers.hasLastOffer(user);
            users.revoke(user, end != null ? end : isEnding ? SeatReason.INSTANCE_ENDED : SeatReason.REMOVED_BY_GAME,
                end != null ? Causes.codeOf(end) : hasCode ? command.code() : RefusalCode.SEAT_DECLINED,
                command.textLength());
        }
    }

    void on(final ModelNode from, final SeatReleasedDecoder command)
    {
        final ModelUser user = offered(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user != null && user.isAccepted)
        {
            users.revoke(user, reasonOf(command.reason(), SeatReason.REMOVED_BY_GAME), RefusalCode.SEAT_DECLINED,
                command.textLength());
        }
    }
}
