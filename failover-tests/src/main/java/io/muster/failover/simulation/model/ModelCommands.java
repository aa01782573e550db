package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DeregisterNodeDecoder;
import io.muster.codecs.DescribeInstanceDecoder;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceMissingDecoder;
import io.muster.codecs.InstanceNotStartedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.MakeDurableDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.ReportDrainDecoder;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.ResumeInstancesDecoder;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.SetRegionDecoder;
import io.muster.codecs.SuspendNodeDecoder;
import io.muster.codecs.TravelDecoder;
import io.muster.codecs.UserAckDecoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserLeaveDecoder;
import io.muster.codecs.UserRequestDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Optional;

/** Decodes commands and applies them to the model. */
final class ModelCommands
{
    private final MasterModel model;
    private final ModelNodes nodes;
    private final ModelUsers users;
    private final ModelRequests requests;
    private final ModelRooms rooms;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserEnterDecoder userEnter = new UserEnterDecoder();
    private final UserLeaveDecoder userLeave = new UserLeaveDecoder();
    private final UserRequestDecoder userRequest = new UserRequestDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final InstanceStartedDecoder started = new InstanceStartedDecoder();
    private final InstanceNotStartedDecoder notStarted = new InstanceNotStartedDecoder();
    private final DescribeInstanceDecoder describe = new DescribeInstanceDecoder();

    ModelCommands(final MasterModel model, final ModelNodes nodes, final ModelUsers users)
    {
        this.model = model;
        this.nodes = nodes;
        this.users = users;
        requests = new ModelRequests(model, users);
        rooms = new ModelRooms(model, users, requests);
    }

    void apply(final ModelNode from, final DirectBuffer buffer, final int offset)
    {
        final int at = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final int template = header.wrap(buffer, offset).templateId();
        switch (model.followed != null && FollowedSeats.isCommand(template) ? 0 : template)
        {
            case RegisterNodeDecoder.TEMPLATE_ID -> nodes.announce(from);
            case DeregisterNodeDecoder.TEMPLATE_ID -> nodes.declareDown(from, RefusalCode.NODE_STOPPED);
            case UserEnterDecoder.TEMPLATE_ID -> enter(from, userEnter.wrapAndApplyHeader(buffer, offset, header));
            case UserDetachDecoder.TEMPLATE_ID -> detach(from, buffer.getLong(at), second(buffer, at));
            case UserLeaveDecoder.TEMPLATE_ID -> logOut(from, userLeave.wrapAndApplyHeader(buffer, offset, header));
            case UserRequestDecoder.TEMPLATE_ID ->
                request(from, userRequest.wrapAndApplyHeader(buffer, offset, header));
            case UserAckDecoder.TEMPLATE_ID -> acknowledge(from, buffer.getLong(at), second(buffer, at));
            case InstanceStartedDecoder.TEMPLATE_ID -> requests.started(
                from, buffer.getLong(at), started.wrapAndApplyHeader(buffer, offset, header).graceSeconds());
            case InstanceNotStartedDecoder.TEMPLATE_ID -> requests.notStarted(
                from, buffer.getLong(at), notStarted.wrapAndApplyHeader(buffer, offset, header).code());
            case InstanceOverDecoder.TEMPLATE_ID ->
                requests.on(from, new InstanceOverDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstanceEndedDecoder.TEMPLATE_ID ->
                requests.on(from, new InstanceEndedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeatAcceptedDecoder.TEMPLATE_ID ->
                requests.on(from, new SeatAcceptedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeatDeclinedDecoder.TEMPLATE_ID ->
                requests.on(from, new SeatDeclinedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeatReleasedDecoder.TEMPLATE_ID ->
                requests.on(from, new SeatReleasedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case RequestTransferDecoder.TEMPLATE_ID ->
                model.transfers.onRequested(model.users.get(second(buffer, at)));
            case SeatHandedOverDecoder.TEMPLATE_ID ->
                model.transfers.on(from, new SeatHandedOverDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DescribeInstanceDecoder.TEMPLATE_ID ->
                describe(from, describe.wrapAndApplyHeader(buffer, offset, header));
            case SuspendNodeDecoder.TEMPLATE_ID -> nodes.stop(from);
            case ResumeInstancesDecoder.TEMPLATE_ID -> nodes.resume(from);
            case InstanceMissingDecoder.TEMPLATE_ID ->
                Optional.ofNullable(from.instances.get(buffer.getLong(at))).ifPresent(nodes::lose);
            case MakeDurableDecoder.TEMPLATE_ID ->
                Optional.ofNullable(from.instances.get(buffer.getLong(at))).ifPresent((it) -> it.isDurable = true);
            case SetRegionDecoder.TEMPLATE_ID ->
                locate(from, new SetRegionDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ReportDrainDecoder.TEMPLATE_ID -> from.drainLeft = buffer.getInt(at);
            case OfferStoreDecoder.TEMPLATE_ID ->
                model.world.on(from, new OfferStoreDecoder().wrapAndApplyHeader(buffer, offset, header));
            case RevokeAccountDecoder.TEMPLATE_ID ->
                model.world.on(new RevokeAccountDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> model.foreign.passOver();
        }
    }

    private static long second(final DirectBuffer buffer, final int at)
    {
        return buffer.getLong(at + Long.BYTES);
    }

    private void locate(final ModelNode from, final SetRegionDecoder command)
    {
        from.isSuspended &= from.kind != NodeKind.SESSION || command.isBack() != BooleanType.TRUE;
        command.nextRegions().forEach(SetRegionDecoder.NextRegionsDecoder::sbeSkip);
        from.region = command.region();
        from.regionSilentMs = 0;
        model.foreign.passOver();
    }

    private void enter(final ModelNode from, final UserEnterDecoder command)
    {
        if (from.isSuspended)
        {
            users.refuse(from, command.connectionId(), RefusalCode.REGION_CUT);
            return;
        }
        if (model.kicks.refuse(from, command))
        {
            return;
        }
        if (command.userId() != 0)
        {
            users.enterProven(from, model.users.get(command.userId()), command);
        }
        else if (command.accountId() > 0)
        {
            model.world.on(from, command);
        }
        else if (users.enterNamed(
            from, command.connectionId(), command.clientId(), command.eventSeq(), command.places(), command.name()))
        {
            model.users.get(model.nextUserId - 1).keyGeneration = command.keyGeneration();
            users.inheritRates(model.users.get(model.nextUserId - 1), command.nameKeyHigh());
        }
    }

    private void detach(final ModelNode from, final long userId, final long connection)
    {
        final ModelUser user = users.attachedBy(from, userId, connection);
        if (user != null)
        {
            users.detach(user);
        }
    }

    private void logOut(final ModelNode from, final UserLeaveDecoder command)
    {
        final ModelUser user = model.users.get(command.userId());
        if (user != null && (users.attachedBy(from, user.id, command.connectionId()) != null ||
            user.session == null && user.attachment == command.attachment()))
        {
            users.logOut(from, user, command.connectionId());
        }
    }

    private void acknowledge(final ModelNode from, final long userId, final long eventSeq)
    {
        final ModelUser user = model.users.get(userId);
        if (user != null && user.session == from)
        {
            user.mailbox.onAck(eventSeq);
        }
    }

    private void request(final ModelNode from, final UserRequestDecoder command)
    {
        command.wrapMessage(message);
        header.wrap(message, 0);
        final int template = header.templateId();
        final ModelUser user = requests.begin(from, command, template, header.version());
        if (user == null)
        {
            return;
        }
        if (model.followed != null)
        {
            model.foreign.passOver();
            return;
        }
        final int instanceId = MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES;
        switch (template)
        {
            case CreateDecoder.TEMPLATE_ID ->
                rooms.on(user, new CreateDecoder().wrapAndApplyHeader(message, 0, header));
            case JoinDecoder.TEMPLATE_ID ->
                rooms.on(user, new JoinDecoder().wrapAndApplyHeader(message, 0, header));
            case CreateRoomDecoder.TEMPLATE_ID ->
                rooms.on(user, new CreateRoomDecoder().wrapAndApplyHeader(message, 0, header));
            case JoinRoomDecoder.TEMPLATE_ID ->
                rooms.on(user, new JoinRoomDecoder().wrapAndApplyHeader(message, 0, header));
            case TravelDecoder.TEMPLATE_ID ->
                model.transfers.on(user, new TravelDecoder().wrapAndApplyHeader(message, 0, header));
            case LeaveDecoder.TEMPLATE_ID -> requests.leave(user, message.getLong(instanceId));
            default -> model.foreign.passOver();
        }
    }

    private void describe(final ModelNode from, final DescribeInstanceDecoder command)
    {
        final ModelInstance instance = model.instances.get(command.instanceId());
        if (instance == null || instance.node != from)
        {
            return;
        }
        instance.attributes.clear();
        instance.tags.clear();
        command.attributes().forEach((attribute) -> instance.attributes.put(attribute.name(), attribute.value()));
        command.tags().forEach((tag) -> instance.tags.add(tag.name()));
        if (command.actingVersion() >= DescribeInstanceDecoder.labelSinceVersion())
        {
            instance.isLocked = command.isLocked() == BooleanType.TRUE;
            instance.isUnlisted = command.isUnlisted() == BooleanType.TRUE;
            instance.spectatorsMax = command.spectatorsMax();
        }
    }
}
