package io.muster.master.engine.area;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreatedForCallerDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TransferFailedDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads the events of a node that concern travel, as short lines. */
public final class TravelEvents
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<String> lines = new ArrayList<>();
    private final TestNode node;
    private long readSeq;

    /** Of the latest HandOverGroup or HandOver. */
    long transferId;

    public TravelEvents(final TestNode node)
    {
        this.node = node;
    }

    /** Reads the outbox, which the node's next batch may empty. */
    void collect()
    {
        final OutboxReader reader = new OutboxReader(node.outbox());
        for (reader.seek(readSeq + 1); reader.hasEvent(); reader.advance())
        {
            final String line = lineOf(reader.buffer(), reader.offset(), 0);
            if (line != null)
            {
                lines.add(line);
            }
            readSeq = reader.eventSeq();
        }
        node.receive(0, (event, offset) -> offset);
    }

    /** Returns the lines since the last call. */
    public List<String> take()
    {
        collect();
        final List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    private String lineOf(final DirectBuffer buffer, final int at, final long user)
    {
        return switch (FrameSchema.templateId(buffer, at))
        {
            case StartInstanceDecoder.TEMPLATE_ID ->
                of(new StartInstanceDecoder().wrapAndApplyHeader(buffer, at, header));
            case StopInstanceDecoder.TEMPLATE_ID ->
                "stop " + new StopInstanceDecoder().wrapAndApplyHeader(buffer, at, header).instanceId();
            case EndInstanceDecoder.TEMPLATE_ID ->
                "end " + new EndInstanceDecoder().wrapAndApplyHeader(buffer, at, header).instanceId();
            case VacateSeatDecoder.TEMPLATE_ID ->
                "vacate " + new VacateSeatDecoder().wrapAndApplyHeader(buffer, at, header).userId();
            case OfferSeatDecoder.TEMPLATE_ID -> of(new OfferSeatDecoder().wrapAndApplyHeader(buffer, at, header));
            case HandOverDecoder.TEMPLATE_ID -> of(new HandOverDecoder().wrapAndApplyHeader(buffer, at, header));
            case HandOverGroupDecoder.TEMPLATE_ID ->
                of(new HandOverGroupDecoder().wrapAndApplyHeader(buffer, at, header));
            case CreatedForCallerDecoder.TEMPLATE_ID ->
                of(new CreatedForCallerDecoder().wrapAndApplyHeader(buffer, at, header));
            case UserMessageDecoder.TEMPLATE_ID -> of(new UserMessageDecoder().wrapAndApplyHeader(buffer, at, header));
            case SeatGrantedDecoder.TEMPLATE_ID ->
                user + of(new SeatGrantedDecoder().wrapAndApplyHeader(buffer, at, header));
            case SeatClosedDecoder.TEMPLATE_ID ->
                user + " closed " + new SeatClosedDecoder().wrapAndApplyHeader(buffer, at, header).reason();
            case RefusedDecoder.TEMPLATE_ID ->
                user + " refused " + new RefusedDecoder().wrapAndApplyHeader(buffer, at, header).code();
            case TicketEndedDecoder.TEMPLATE_ID ->
                user + " ticket " + new TicketEndedDecoder().wrapAndApplyHeader(buffer, at, header).code();
            case TransferFailedDecoder.TEMPLATE_ID ->
                user + of(new TransferFailedDecoder().wrapAndApplyHeader(buffer, at, header));
            case MatchCommandAppliedDecoder.TEMPLATE_ID ->
                new MatchCommandAppliedDecoder().wrapAndApplyHeader(buffer, at, header).code().name();
            default -> null;
        };
    }

    private String of(final UserMessageDecoder event)
    {
        final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        event.wrapMessage(message);
        return lineOf(message, 0, event.userId());
    }

    private static String of(final StartInstanceDecoder event)
    {
        final String head = "start " + event.instanceId();
        return event.isPrivate() == BooleanType.TRUE ?
            head + " private " + event.gameType() + " with " + event.seatsMax() + " seats" : head;
    }

    private static String of(final OfferSeatDecoder event)
    {
        event.skipName();
        final byte[] joinData = new byte[event.joinDataLength()];
        event.getJoinData(joinData, 0, joinData.length);
        return "offer " + event.userId() + " in " + event.instanceId() + " " + event.arrival() +
            " '" + new String(joinData, StandardCharsets.US_ASCII) + "'" +
            (event.groupSize() == 0 ? "" : " of " + event.groupSize()) +
            (event.ticketLength() == 0 ? "" : " matched") +
            (event.refusal() == RefusalCode.NONE ? "" : " " + event.refusal() + " by " + event.toInstanceId());
    }

    private String of(final HandOverDecoder event)
    {
        transferId = event.transferId();
        return "hand over " + event.userId() +
            (event.code() == RefusalCode.NONE ? " to " + event.toInstanceId() : " " + event.code());
    }

    private String of(final HandOverGroupDecoder event)
    {
        final List<Long> userIds = new ArrayList<>();
        event.users().forEach((user) -> userIds.add(user.userId()));
        transferId = event.code() == RefusalCode.NONE ? event.transferId() : transferId;
        return "hand over " + userIds + (event.code() == RefusalCode.NONE ?
            " to " + event.toInstanceId() : " " + event.code() + " cause " + event.causeUserId());
    }

    private static String of(final CreatedForCallerDecoder event)
    {
        return "created " + event.instanceId() + " " + event.code() +
            (event.isDone() == BooleanType.TRUE ? " done" : "");
    }

    private static String of(final SeatGrantedDecoder message)
    {
        return " seated in " + message.instanceId() + (message.keepsTicket() == BooleanType.TRUE ? " area" : "");
    }

    private static String of(final TransferFailedDecoder message)
    {
        return " failed " + message.code() + " cause " + message.userId();
    }
}
