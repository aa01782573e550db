package io.muster.failover.simulation.event;

import io.muster.codecs.CommandsAppliedDecoder;
import io.muster.codecs.CommandsWantedDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeRegisteredDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserMovedDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.VacateSeatDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Reads the fields of events that the master has sent. */
public final class EventFieldsReader
{
    private static final Map<Integer, String> NAMES = new TreeMap<>(Map.of(
        NodeRegisteredDecoder.TEMPLATE_ID, "NodeRegistered",
        CommandsAppliedDecoder.TEMPLATE_ID, "CommandsApplied",
        CommandsWantedDecoder.TEMPLATE_ID, "CommandsWanted",
        NodeDownDecoder.TEMPLATE_ID, "NodeDown",
        NodeUpDecoder.TEMPLATE_ID, "NodeUp",
        NodeGoneDecoder.TEMPLATE_ID, "NodeGone",
        UserEnteredDecoder.TEMPLATE_ID, "UserEntered",
        UserRefusedDecoder.TEMPLATE_ID, "UserRefused",
        UserMovedDecoder.TEMPLATE_ID, "UserMoved",
        UserLeftDecoder.TEMPLATE_ID, "UserLeft"));

    static
    {
        NAMES.put(NodeDrainingDecoder.TEMPLATE_ID, "NodeDraining");
        NAMES.put(UserSeatedDecoder.TEMPLATE_ID, "UserSeated");
        NAMES.put(UserUnseatedDecoder.TEMPLATE_ID, "UserUnseated");
        NAMES.put(UserMessageDecoder.TEMPLATE_ID, "UserMessage");
        NAMES.put(StartInstanceDecoder.TEMPLATE_ID, "StartInstance");
        NAMES.put(StopInstanceDecoder.TEMPLATE_ID, "StopInstance");
        NAMES.put(OfferSeatDecoder.TEMPLATE_ID, "OfferSeat");
        NAMES.put(VacateSeatDecoder.TEMPLATE_ID, "VacateSeat");
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final UserUnseatedDecoder userUnseated = new UserUnseatedDecoder();
    private final UserMessageDecoder userMessage = new UserMessageDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final SeatClosedDecoder seatClosed = new SeatClosedDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final StartInstanceDecoder startInstance = new StartInstanceDecoder();
    private final OfferSeatDecoder offerSeat = new OfferSeatDecoder();
    private final VacateSeatDecoder vacateSeat = new VacateSeatDecoder();
    private final UserRefusedDecoder userRefused = new UserRefusedDecoder();
    private final NodeDownDecoder nodeDown = new NodeDownDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();

    /** Reads the event whose message header is at an offset. */
    public EventFields read(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        final int template = header.templateId();
        final int at = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        return switch (template)
        {
            case NodeRegisteredDecoder.TEMPLATE_ID, CommandsAppliedDecoder.TEMPLATE_ID,
                CommandsWantedDecoder.TEMPLATE_ID, StopInstanceDecoder.TEMPLATE_ID ->
                EventFields.of(template, buffer.getLong(at));
            case UserMovedDecoder.TEMPLATE_ID, UserLeftDecoder.TEMPLATE_ID ->
                EventFields.of(template, buffer.getLong(at), buffer.getLong(at + Long.BYTES));
            case NodeGoneDecoder.TEMPLATE_ID -> EventFields.of(template, buffer.getInt(at));
            case NodeDownDecoder.TEMPLATE_ID ->
                EventFields.of(template, nodeDown.wrapAndApplyHeader(buffer, offset, header).codeRaw());
            case UserRefusedDecoder.TEMPLATE_ID -> EventFields.of(template,
                userRefused.wrapAndApplyHeader(buffer, offset, header).connectionId(), userRefused.codeRaw());
            case NodeDrainingDecoder.TEMPLATE_ID -> of(nodeDraining.wrapAndApplyHeader(buffer, offset, header));
            case NodeUpDecoder.TEMPLATE_ID -> of(nodeUp.wrapAndApplyHeader(buffer, offset, header));
            case UserEnteredDecoder.TEMPLATE_ID -> of(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> of(userSeated.wrapAndApplyHeader(buffer, offset, header));
            case UserUnseatedDecoder.TEMPLATE_ID -> of(userUnseated.wrapAndApplyHeader(buffer, offset, header));
            case UserMessageDecoder.TEMPLATE_ID -> of(userMessage.wrapAndApplyHeader(buffer, offset, header));
            case StartInstanceDecoder.TEMPLATE_ID -> of(startInstance.wrapAndApplyHeader(buffer, offset, header));
            case OfferSeatDecoder.TEMPLATE_ID -> of(offerSeat.wrapAndApplyHeader(buffer, offset, header));
            case VacateSeatDecoder.TEMPLATE_ID -> of(vacateSeat.wrapAndApplyHeader(buffer, offset, header));
            default -> EventFields.of(template);
        };
    }

    private static EventFields of(final NodeUpDecoder event)
    {
        return EventFields.of(NodeUpDecoder.TEMPLATE_ID, event.nodeId(), event.kindRaw(), event.tcpPort());
    }

    private static EventFields of(final NodeDrainingDecoder event)
    {
        final LongStream.Builder fields =
            LongStream.builder().add(event.nodeId()).add(event.spreadMs()).add(event.isDrainingRaw());
        event.targets().forEach((target) -> fields.add(target.nodeId()).add(target.room()));
        return EventFields.of(NodeDrainingDecoder.TEMPLATE_ID, fields.build().toArray());
    }

    private static EventFields of(final UserEnteredDecoder event)
    {
        return EventFields.of(UserEnteredDecoder.TEMPLATE_ID, event.connectionId(), event.userId(), event.requestSeq(),
            event.eventSeq(), event.instanceId(), event.gameNodeId(), event.attachment(),
            type(event.buffer(), event.offset() + UserEnteredDecoder.gameTypeEncodingOffset()),
            event.seat(), event.seatsMax(), event.resumedRaw());
    }

    private static EventFields of(final UserSeatedDecoder event)
    {
        return EventFields.of(UserSeatedDecoder.TEMPLATE_ID, event.userId(), event.requestSeq(), event.eventSeq(),
            event.instanceId(), event.gameNodeId(),
            type(event.buffer(), event.offset() + UserSeatedDecoder.gameTypeEncodingOffset()),
            event.seat(), event.seatsMax());
    }

    private static EventFields of(final UserUnseatedDecoder event)
    {
        return EventFields.of(UserUnseatedDecoder.TEMPLATE_ID, event.userId(), event.requestSeq(), event.eventSeq(),
            event.instanceId(), event.reasonRaw());
    }

    private EventFields of(final UserMessageDecoder event)
    {
        final long userId = event.userId();
        final long eventSeq = event.eventSeq();
        final long requestSeq = event.requestSeq();
        event.wrapMessage(message);
        final int template = header.wrap(message, 0).templateId();
        final int at = MessageHeaderDecoder.ENCODED_LENGTH;
        return switch (template)
        {
            case SeatGrantedDecoder.TEMPLATE_ID ->
            {
                seatGranted.wrapAndApplyHeader(message, 0, header);
                yield EventFields.of(UserMessageDecoder.TEMPLATE_ID, userId, eventSeq, requestSeq, template,
                    seatGranted.instanceId(), type(message, at + SeatGrantedDecoder.gameTypeEncodingOffset()),
                    seatGranted.seat(), seatGranted.seatsMax());
            }
            case SeatClosedDecoder.TEMPLATE_ID ->
            {
                seatClosed.wrapAndApplyHeader(message, 0, header);
                yield EventFields.of(UserMessageDecoder.TEMPLATE_ID, userId, eventSeq, requestSeq, template,
                    seatClosed.instanceId(), seatClosed.reasonRaw());
            }
            case RefusedDecoder.TEMPLATE_ID -> EventFields.of(UserMessageDecoder.TEMPLATE_ID, userId, eventSeq,
                requestSeq,
                template, refused.wrapAndApplyHeader(message, 0, header).codeRaw());
            default -> EventFields.of(UserMessageDecoder.TEMPLATE_ID, userId, eventSeq, requestSeq, template,
                message.getLong(at + Long.BYTES));
        };
    }

    private static EventFields of(final StartInstanceDecoder event)
    {
        return EventFields.of(StartInstanceDecoder.TEMPLATE_ID, event.instanceId(),
            type(event.buffer(), event.offset() + StartInstanceDecoder.gameTypeEncodingOffset()), event.seatsMax());
    }

    private static EventFields of(final OfferSeatDecoder event)
    {
        return EventFields.of(OfferSeatDecoder.TEMPLATE_ID, event.instanceId(), event.userId(), event.seat());
    }

    private static EventFields of(final VacateSeatDecoder event)
    {
        return EventFields.of(VacateSeatDecoder.TEMPLATE_ID, event.instanceId(), event.userId(), event.reasonRaw());
    }

    private static long type(final DirectBuffer buffer, final int index)
    {
        return GameTypes.head(buffer, index);
    }

    static String nameOf(final int template)
    {
        return NAMES.getOrDefault(template, "message " + template);
    }
}
