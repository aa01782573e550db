package io.muster.master.engine;

import io.muster.codecs.AccountRevokedDecoder;
import io.muster.codecs.ArrivalKind;
import io.muster.codecs.CollectionDeclaredDecoder;
import io.muster.codecs.CommandsAppliedDecoder;
import io.muster.codecs.CommandsHeldDecoder;
import io.muster.codecs.CommandsWantedDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MutesAppliedDecoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeLocatedDecoder;
import io.muster.codecs.NodeRegisteredDecoder;
import io.muster.codecs.NodeSuspendedDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResyncDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.TypesAnnouncedDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserMovedDecoder;
import io.muster.codecs.UserMuteChangedDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.codecs.frame.RefusalSentences;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Formats events as short lines: the name of the message and its fields in the order of the schema. */
public final class EventText
{
    private static final MessageHeaderDecoder HEADER = new MessageHeaderDecoder();

    private EventText()
    {
    }

    /** Formats one event. */
    public static String of(final DirectBuffer buffer, final int offset)
    {
        HEADER.wrap(buffer, offset);
        return switch (HEADER.templateId())
        {
            case NodeRegisteredDecoder.TEMPLATE_ID -> "NodeRegistered";
            case CommandsAppliedDecoder.TEMPLATE_ID -> "CommandsApplied " +
                new CommandsAppliedDecoder().wrapAndApplyHeader(buffer, offset, HEADER).commandSeq();
            case CommandsWantedDecoder.TEMPLATE_ID -> "CommandsWanted " +
                new CommandsWantedDecoder().wrapAndApplyHeader(buffer, offset, HEADER).commandSeq();
            case NodeDownDecoder.TEMPLATE_ID -> "NodeDown " +
                new NodeDownDecoder().wrapAndApplyHeader(buffer, offset, HEADER).code();
            case NodeUpDecoder.TEMPLATE_ID -> of(new NodeUpDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case NodeGoneDecoder.TEMPLATE_ID -> "NodeGone " +
                new NodeGoneDecoder().wrapAndApplyHeader(buffer, offset, HEADER).nodeId();
            case NodeDrainingDecoder.TEMPLATE_ID ->
                of(new NodeDrainingDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserEnteredDecoder.TEMPLATE_ID ->
                of(new UserEnteredDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserRefusedDecoder.TEMPLATE_ID ->
                of(new UserRefusedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserMovedDecoder.TEMPLATE_ID ->
                of(new UserMovedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserLeftDecoder.TEMPLATE_ID -> of(new UserLeftDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserSeatedDecoder.TEMPLATE_ID ->
                of(new UserSeatedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserUnseatedDecoder.TEMPLATE_ID ->
                of(new UserUnseatedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserMessageDecoder.TEMPLATE_ID ->
                of(new UserMessageDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case StartInstanceDecoder.TEMPLATE_ID ->
                of(new StartInstanceDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case StopInstanceDecoder.TEMPLATE_ID -> "StopInstance " +
                new StopInstanceDecoder().wrapAndApplyHeader(buffer, offset, HEADER).instanceId();
            case EndInstanceDecoder.TEMPLATE_ID ->
                of(new EndInstanceDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case OfferSeatDecoder.TEMPLATE_ID ->
                of(new OfferSeatDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case VacateSeatDecoder.TEMPLATE_ID ->
                of(new VacateSeatDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case HandOverDecoder.TEMPLATE_ID -> of(new HandOverDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case SlotsChangedDecoder.TEMPLATE_ID ->
                of(new SlotsChangedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case CollectionDeclaredDecoder.TEMPLATE_ID ->
                of(new CollectionDeclaredDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case MutesAppliedDecoder.TEMPLATE_ID ->
                of(new MutesAppliedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case UserMuteChangedDecoder.TEMPLATE_ID ->
                of(new UserMuteChangedDecoder().wrapAndApplyHeader(buffer, offset, HEADER));
            case AccountRevokedDecoder.TEMPLATE_ID -> "AccountRevoked " +
                new AccountRevokedDecoder().wrapAndApplyHeader(buffer, offset, HEADER).commandId();
            case VersionListedDecoder.TEMPLATE_ID -> "VersionListed";
            case CommandsHeldDecoder.TEMPLATE_ID -> "CommandsHeld";
            case NodeSuspendedDecoder.TEMPLATE_ID -> "NodeSuspended";
            case NodeLocatedDecoder.TEMPLATE_ID -> "NodeLocated";
            default -> throw new AssertionError("template id " + HEADER.templateId());
        };
    }

    private static String of(final SlotsChangedDecoder event)
    {
        final List<Integer> nodeIds = new ArrayList<>();
        event.nodes().forEach((node) -> nodeIds.add(node.nodeId()));
        return "SlotsChanged " + event.epoch() + " store " + event.storeId() + " " + nodeIds;
    }

    private static String of(final MutesAppliedDecoder event)
    {
        return "MutesApplied " + event.changed() + " " + event.code();
    }

    private static String of(final UserMuteChangedDecoder event)
    {
        return "UserMuteChanged " + event.userId() + " channel " + event.channelId() + " until " + event.untilMs() +
            " " + event.reason();
    }

    private static String of(final CollectionDeclaredDecoder event)
    {
        return "CollectionDeclared " + Keyword.text(event.collection()) + " " + event.bytesMax();
    }

    private static String of(final NodeUpDecoder event)
    {
        return "NodeUp " + event.nodeId() + " " + event.tcpPort() + " " + event.kind() + " " +
            event.playEndpoint() + " " + event.playerHost();
    }

    private static String of(final NodeDrainingDecoder event)
    {
        final StringBuilder text = new StringBuilder(
            "NodeDraining " + event.nodeId() + " " + event.isDraining() + " spread " + event.spreadMs());
        event.targets().forEach((it) -> text.append(" ").append(it.nodeId()).append(":").append(it.room()));
        return text.toString();
    }

    private static String of(final UserEnteredDecoder event)
    {
        return "UserEntered " + event.connectionId() + " user " + event.userId() +
            " request " + event.requestSeq() + " event " + event.eventSeq() +
            " in " + event.instanceId() + " on " + event.gameNodeId() +
            " attachment " + event.attachment() + " " + event.gameType() +
            " seat " + event.seat() + "/" + event.seatsMax() + " resumed " + event.resumed() +
            (event.accountId() <= 0 ? "" :
            " account " + event.accountId() + " epoch " + event.keyEpoch() + " rating " + event.ratingKey());
    }

    private static String of(final UserRefusedDecoder event)
    {
        return "UserRefused " + event.connectionId() + " " + event.code() + quoted(event.text());
    }

    private static String of(final UserMovedDecoder event)
    {
        return "UserMoved " + event.connectionId() + " user " + event.userId();
    }

    private static String of(final UserLeftDecoder event)
    {
        return "UserLeft " + event.connectionId() + " user " + event.userId() +
            (event.code() == RefusalCode.LOGGED_OUT || event.code() == RefusalCode.NULL_VAL ? "" : " " + event.code()) +
            quoted(event.text());
    }

    private static String of(final EndInstanceDecoder event)
    {
        return "EndInstance " + event.instanceId() + " " + event.reason() + quoted(event.text());
    }

    private static String quoted(final String text)
    {
        return text.isEmpty() ? "" : " '" + text + "'";
    }

    private static String of(final UserSeatedDecoder event)
    {
        return "UserSeated " + event.userId() + " in " + event.instanceId() + " on " + event.gameNodeId() +
            " seat " + event.seat();
    }

    private static String of(final UserUnseatedDecoder event)
    {
        return "UserUnseated " + event.userId() + " in " + event.instanceId();
    }

    /** Formats the message to the player, with the user's id after its name. */
    private static String of(final UserMessageDecoder event)
    {
        final long userId = event.userId();
        final long requestSeq = event.requestSeq();
        final long eventSeq = event.eventSeq();
        final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        event.wrapMessage(message);
        HEADER.wrap(message, 0);
        final String text = switch (HEADER.templateId())
        {
            case SeatGrantedDecoder.TEMPLATE_ID ->
                of(userId, new SeatGrantedDecoder().wrapAndApplyHeader(message, 0, HEADER));
            case SeatClosedDecoder.TEMPLATE_ID ->
                of(userId, new SeatClosedDecoder().wrapAndApplyHeader(message, 0, HEADER));
            case RefusedDecoder.TEMPLATE_ID -> of(userId, new RefusedDecoder().wrapAndApplyHeader(message, 0, HEADER));
            case ResyncDecoder.TEMPLATE_ID -> of(userId, new ResyncDecoder().wrapAndApplyHeader(message, 0, HEADER));
            case TypesAnnouncedDecoder.TEMPLATE_ID -> "TypesAnnounced " + userId;
            default -> throw new AssertionError("template id " + HEADER.templateId());
        };
        final boolean isAlike = text.contains(" event " + eventSeq) &&
            (text.startsWith("Resync") || text.contains(" request " + requestSeq + " "));
        return isAlike ? text : text + " but forwarded as request " + requestSeq + " event " + eventSeq;
    }

    private static String of(final long userId, final SeatGrantedDecoder message)
    {
        return "SeatGranted " + userId + " request " + message.requestSeq() + " event " + message.eventSeq() +
            " in " + message.instanceId() + " " + message.gameType() + " seat " + message.seat() +
            "/" + message.seatsMax() + (message.code() > 0 ? " code " + Keyword.text(message.code()) : "");
    }

    private static String of(final long userId, final SeatClosedDecoder message)
    {
        return "SeatClosed " + userId + " request " + message.requestSeq() + " event " + message.eventSeq() +
            " in " + message.instanceId() + " " + message.reason() + quoted(message.text());
    }

    private static String of(final long userId, final RefusedDecoder message)
    {
        final RefusalCode code = message.code();
        final String text = "Refused " + userId + " request " + message.requestSeq() +
            " event " + message.eventSeq() + " " + code;
        final String sentence = message.sentence();
        return sentence.equals(RefusalSentences.of(code)) ? text : text + " '" + sentence + "'";
    }

    private static String of(final long userId, final ResyncDecoder message)
    {
        return "Resync " + userId + " event " + message.eventSeq() + " up to request " + message.requestSeq();
    }

    private static String of(final StartInstanceDecoder event)
    {
        return "StartInstance " + event.instanceId() + " " + event.gameType() + " " + event.seatsMax();
    }

    private static String of(final OfferSeatDecoder event)
    {
        return "OfferSeat " + event.instanceId() + " user " + event.userId() + " seat " + event.seat() +
            " " + event.name() +
            (event.accountId() > 0 ? " account " + event.accountId() + " fence " + event.fence() : "") +
            (event.arrival() == ArrivalKind.TRANSFERRED || event.arrival() == ArrivalKind.RETURNED ?
            " " + event.arrival() + " with " + event.joinDataLength() + " bytes" : "");
    }

    private static String of(final HandOverDecoder event)
    {
        return "HandOver " + event.instanceId() + " user " + event.userId() + " " +
            (event.code() == RefusalCode.NONE ? "to " + event.toInstanceId() : event.code());
    }

    private static String of(final VacateSeatDecoder event)
    {
        return "VacateSeat " + event.instanceId() + " user " + event.userId() + " " + event.reason();
    }
}
