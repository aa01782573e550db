package io.muster.failover.simulation.event;

import io.muster.codecs.CommandsAppliedDecoder;
import io.muster.codecs.CommandsWantedDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeRegisteredDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResyncDecoder;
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
import io.muster.failover.simulation.runtime.InvariantViolation;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** Reads the fields of events that the master has sent. */
public final class EventFieldsReader
{
    private static final Set<Integer> EVENTS = Set.of(
        NodeRegisteredDecoder.TEMPLATE_ID, CommandsAppliedDecoder.TEMPLATE_ID, CommandsWantedDecoder.TEMPLATE_ID,
        NodeDownDecoder.TEMPLATE_ID, NodeUpDecoder.TEMPLATE_ID, NodeGoneDecoder.TEMPLATE_ID,
        NodeDrainingDecoder.TEMPLATE_ID, UserEnteredDecoder.TEMPLATE_ID, UserRefusedDecoder.TEMPLATE_ID,
        UserMovedDecoder.TEMPLATE_ID, UserLeftDecoder.TEMPLATE_ID, UserSeatedDecoder.TEMPLATE_ID,
        UserUnseatedDecoder.TEMPLATE_ID, UserMessageDecoder.TEMPLATE_ID, StartInstanceDecoder.TEMPLATE_ID,
        StopInstanceDecoder.TEMPLATE_ID, OfferSeatDecoder.TEMPLATE_ID, VacateSeatDecoder.TEMPLATE_ID,
        EndInstanceDecoder.TEMPLATE_ID);
    private static final Set<Integer> USER_MESSAGES = Set.of(
        SeatGrantedDecoder.TEMPLATE_ID, SeatClosedDecoder.TEMPLATE_ID, RefusedDecoder.TEMPLATE_ID,
        ResyncDecoder.TEMPLATE_ID);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final UserUnseatedDecoder userUnseated = new UserUnseatedDecoder();
    private final UserMessageDecoder userMessage = new UserMessageDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final SeatClosedDecoder seatClosed = new SeatClosedDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final ResyncDecoder resync = new ResyncDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final StartInstanceDecoder startInstance = new StartInstanceDecoder();
    private final OfferSeatDecoder offerSeat = new OfferSeatDecoder();
    private final VacateSeatDecoder vacateSeat = new VacateSeatDecoder();
    private final UserRefusedDecoder userRefused = new UserRefusedDecoder();
    private final NodeDownDecoder nodeDown = new NodeDownDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();

    /** True if the model predicts such events. Of other events only the template is read. */
    public static boolean isKnownEvent(final int template)
    {
        return EVENTS.contains(template);
    }

    /** True if the model predicts such messages to users. Of other messages only template and numbers are read. */
    public static boolean isKnownUserMessage(final int template)
    {
        return USER_MESSAGES.contains(template);
    }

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
            case EndInstanceDecoder.TEMPLATE_ID ->
                EventFields.of(template, buffer.getLong(at), buffer.getByte(at + Long.BYTES));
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
        return EventFields.of(NodeUpDecoder.TEMPLATE_ID, event.nodeId(), event.kindRaw(), event.tcpPort(),
            List.of(event.playEndpoint(), event.playerHost(), event.webSocketUrl()).hashCode());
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

        return read(userId, eventSeq, requestSeq, message);
    }

    /** Reads a message to a user, header first from index 0, as the UserMessage with these numbers that carries it. */
    public EventFields read(final long userId, final long eventSeq, final long requestSeq, final DirectBuffer frame)
    {
        final int template = header.wrap(frame, 0).templateId();
        final LongStream.Builder fields = LongStream.builder().add(userId).add(eventSeq).add(requestSeq).add(template);
        final boolean hasSameNumbers = switch (template)
        {
            case SeatGrantedDecoder.TEMPLATE_ID ->
            {
                fields.add(seatGranted.wrapAndApplyHeader(frame, 0, header).instanceId())
                    .add(type(frame, seatGranted.offset() + SeatGrantedDecoder.gameTypeEncodingOffset()))
                    .add(seatGranted.seat()).add(seatGranted.seatsMax());
                yield seatGranted.eventSeq() == eventSeq && seatGranted.requestSeq() == requestSeq;
            }
            case SeatClosedDecoder.TEMPLATE_ID ->
            {
                fields.add(seatClosed.wrapAndApplyHeader(frame, 0, header).instanceId()).add(seatClosed.reasonRaw());
                yield seatClosed.eventSeq() == eventSeq && seatClosed.requestSeq() == requestSeq;
            }
            case RefusedDecoder.TEMPLATE_ID ->
            {
                fields.add(refused.wrapAndApplyHeader(frame, 0, header).codeRaw());
                yield refused.eventSeq() == eventSeq && refused.requestSeq() == requestSeq;
            }
            case ResyncDecoder.TEMPLATE_ID ->
            {
                fields.add(resync.wrapAndApplyHeader(frame, 0, header).requestSeq());
                yield resync.eventSeq() == eventSeq;
            }
            default -> true;
        };
        InvariantViolation.check(
            hasSameNumbers, "EventsDeliveredOnceInOrder", "a message has other numbers than its UserMessage");

        return EventFields.of(UserMessageDecoder.TEMPLATE_ID, fields.build().toArray());
    }

    private static EventFields of(final StartInstanceDecoder event)
    {
        return EventFields.of(StartInstanceDecoder.TEMPLATE_ID, event.instanceId(),
            type(event.buffer(), event.offset() + StartInstanceDecoder.gameTypeEncodingOffset()), event.seatsMax());
    }

    private static EventFields of(final OfferSeatDecoder event)
    {
        return EventFields.of(
            OfferSeatDecoder.TEMPLATE_ID, event.instanceId(), event.userId(), event.seat(), event.name().hashCode());
    }

    private static EventFields of(final VacateSeatDecoder event)
    {
        return EventFields.of(VacateSeatDecoder.TEMPLATE_ID, event.instanceId(), event.userId(), event.reasonRaw());
    }

    private static long type(final DirectBuffer buffer, final int index)
    {
        return GameTypes.head(buffer, index);
    }
}
