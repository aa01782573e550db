package io.muster.failover.simulation.model;

import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceNotStartedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.InstanceState;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.OperationState;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserState;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.scan.TableScan;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Set;

/**
 * The instances and seats of a world in which the model does not predict them. Groups that travel change many seats in
 * one command, and a second copy of those rules would repeat their faults. The invariant of the feature checks them.
 * <p>
 * The messages about seats are then {@link ForeignMessages}. During an entry a user has the seat that its messages have
 * named, and at the end the engine's tables must agree. No instance has {@code users}, so the model closes no seat.
 */
final class FollowedSeats
{
    private static final Set<Integer> EVENTS = Set.of(
        StartInstanceDecoder.TEMPLATE_ID, StopInstanceDecoder.TEMPLATE_ID, EndInstanceDecoder.TEMPLATE_ID,
        OfferSeatDecoder.TEMPLATE_ID, VacateSeatDecoder.TEMPLATE_ID, UserSeatedDecoder.TEMPLATE_ID,
        UserUnseatedDecoder.TEMPLATE_ID);
    private static final Set<Integer> COMMANDS = Set.of(
        InstanceStartedDecoder.TEMPLATE_ID, InstanceNotStartedDecoder.TEMPLATE_ID, InstanceOverDecoder.TEMPLATE_ID,
        InstanceEndedDecoder.TEMPLATE_ID, SeatAcceptedDecoder.TEMPLATE_ID, SeatDeclinedDecoder.TEMPLATE_ID,
        SeatReleasedDecoder.TEMPLATE_ID, RequestTransferDecoder.TEMPLATE_ID, SeatHandedOverDecoder.TEMPLATE_ID,
        PlaceMatchDecoder.TEMPLATE_ID, CommandPartDecoder.TEMPLATE_ID);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MasterModel model;
    private final TableScan users;
    private final TableScan instances;
    private final TableScan rooms;
    private final TableScan operations;

    FollowedSeats(final MasterModel model)
    {
        this.model = model;
        users = new TableScan(model.engine(), "users");
        instances = new TableScan(model.engine(), "instances");
        rooms = new TableScan(model.engine(), "rooms");
        operations = new TableScan(model.engine(), "operations");
    }

    static boolean isEvent(final int templateId)
    {
        return EVENTS.contains(templateId);
    }

    static boolean isCommand(final int templateId)
    {
        return COMMANDS.contains(templateId);
    }

    void onEvent(final ModelNode node, final DirectBuffer event)
    {
        if (FrameSchema.templateId(event, 0) == StartInstanceDecoder.TEMPLATE_ID)
        {
            final StartInstanceDecoder start = new StartInstanceDecoder().wrapAndApplyHeader(event, 0, header);
            final long type = GameTypes.head(event, start.offset() + StartInstanceDecoder.gameTypeEncodingOffset());
            final ModelInstance instance =
                new ModelInstance(start.instanceId(), node, type, start.seatsMax(), model.nowMs);
            instance.version = model.foreign.versionOf(instance.id);
            model.instances.put(instance.id, instance);
            node.instances.put(instance.id, instance);
        }
    }

    void onMessage(final ModelUser user, final DirectBuffer message)
    {
        if (FrameSchema.templateId(message, 0) == SeatGrantedDecoder.TEMPLATE_ID)
        {
            final SeatGrantedDecoder granted = new SeatGrantedDecoder().wrapAndApplyHeader(message, 0, header);
            check(!user.isSeated(), user + " is granted a second seat");
            user.instance = model.instances.get(granted.instanceId());
            user.instance.isRunning = true;
            user.seat = granted.seat();
            user.isAccepted = true;
        }
        else if (FrameSchema.templateId(message, 0) == SeatClosedDecoder.TEMPLATE_ID)
        {
            user.instance = null;
            user.isAccepted = false;
        }
    }

    /** True if the engine has ended an operation as done in the present entry, or before. */
    boolean isDone(final long operationId)
    {
        return operations.get(operationId, "state") == OperationState.DONE.value();
    }

    /** True if the engine keeps a user beyond the present entry, although its time is over. */
    boolean awaitsArrival(final ModelUser user)
    {
        return !user.isSeated() && users.get(user.id, "id") != 0;
    }

    long seatGraceMsOf(final ModelUser user)
    {
        return 1_000 * instances.get(users.get(user.id, "instance"), "grace-seconds");
    }

    /** Takes the instances and the offered seats from the engine, at the end of an entry. */
    void finish()
    {
        for (final ModelInstance instance : List.copyOf(model.instances.values()))
        {
            if (instances.get(instance.id, "id") == 0)
            {
                model.instances.remove(instance.id);
                instance.node.instances.remove(instance.id);
                continue;
            }

            instance.isRunning = instances.get(instance.id, "state") == InstanceState.RUNNING.value();
            instance.followedSeats = instance.seats.length - (int)instances.get(instance.id, "seats-free");
            instance.graceMs = 1_000 * instances.get(instance.id, "grace-seconds");
            instance.isUnlisted = rooms.get(instance.id, "unlisted") != 0;
            instance.endReason = rooms.get(instance.id, "phase") == 0 ? null : SeatReason.INSTANCE_ENDED;
        }

        for (final ModelUser user : model.users.values())
        {
            final ModelInstance instance = model.instances.get(users.get(user.id, "instance"));
            final boolean isSeated = users.get(user.id, "state") == UserState.SEATED.value();
            if (isSeated != user.isSeated() || isSeated && instance != user.instance)
            {
                check(false, user + " was not told of a change of its seat");
            }

            user.instance = instance;
            user.seat = (int)users.get(user.id, "seat") & 0xFF;
        }
    }

    private static void check(final boolean holds, final String otherwise)
    {
        InvariantViolation.check(holds, "OneInstancePerUser", otherwise);
    }
}
