package io.muster.master.engine.seat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeQueueDecoder;
import io.muster.codecs.ChangeRangesDecoder;
import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.EndTicketDecoder;
import io.muster.codecs.MatchCommandAppliedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.PutQueueDecoder;
import io.muster.codecs.ReadQueueDecoder;
import io.muster.codecs.ReadResultsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.queue.Matchmaking;
import io.muster.master.engine.queue.QueueCommands;
import io.muster.master.engine.queue.StoredBytes;
import io.muster.master.engine.queue.StoredBytes.BytesPurpose;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Dispatches the commands of matchmaking, and replies to those of match nodes. */
public final class MatchDispatcher
{
    private static final Flow COMMANDS = Flow.of("match>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceMatchDecoder placeMatch = new PlaceMatchDecoder();
    private final CommandPartDecoder commandPart = new CommandPartDecoder();
    private final PutQueueDecoder putQueue = new PutQueueDecoder();
    private final ChangeQueueDecoder changeQueue = new ChangeQueueDecoder();
    private final ChangeRangesDecoder changeRanges = new ChangeRangesDecoder();
    private final ReadQueueDecoder readQueue = new ReadQueueDecoder();
    private final ReadResultsDecoder readResults = new ReadResultsDecoder();
    private final EndTicketDecoder endTicket = new EndTicketDecoder();
    private final ReportResultDecoder reportResult = new ReportResultDecoder();
    private final MatchCommandAppliedEncoder applied = new MatchCommandAppliedEncoder();
    private final ExpandableArrayBuffer joined = new ExpandableArrayBuffer();
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final Matchmaking matchmaking;
    private final MatchPlacer placer;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;

    public MatchDispatcher(final Matchmaking matchmaking, final MatchPlacer placer, final OutboxWriter outboxes,
        final RefusalCounts refusals)
    {
        this.matchmaking = matchmaking;
        this.placer = placer;
        this.outboxes = outboxes;
        this.refusals = refusals;
    }

    public void apply(final Node from, final DirectBuffer buffer, final int offset)
    {
        final QueueCommands queues = matchmaking.queueCommands;
        switch (FrameSchema.templateId(buffer, offset))
        {
            case PlaceMatchDecoder.TEMPLATE_ID ->
                reply(from, placeMatch.wrapAndApplyHeader(buffer, offset, header).matchId(), placer.on(placeMatch));
            case PutQueueDecoder.TEMPLATE_ID ->
                reply(from, putQueue.wrapAndApplyHeader(buffer, offset, header).commandId(), queues.on(putQueue));
            case ChangeQueueDecoder.TEMPLATE_ID ->
                reply(from, changeQueue.wrapAndApplyHeader(buffer, offset, header).commandId(), queues.on(changeQueue));
            case ChangeRangesDecoder.TEMPLATE_ID -> reply(from,
                changeRanges.wrapAndApplyHeader(buffer, offset, header).commandId(), queues.on(from, changeRanges));
            case CommandPartDecoder.TEMPLATE_ID -> on(from, commandPart.wrapAndApplyHeader(buffer, offset, header));
            case ReadQueueDecoder.TEMPLATE_ID -> on(from, readQueue.wrapAndApplyHeader(buffer, offset, header));
            case ReadResultsDecoder.TEMPLATE_ID ->
                matchmaking.results.on(from, readResults.wrapAndApplyHeader(buffer, offset, header));
            case EndTicketDecoder.TEMPLATE_ID ->
                matchmaking.tickets.on(from, endTicket.wrapAndApplyHeader(buffer, offset, header));
            case ReportResultDecoder.TEMPLATE_ID -> matchmaking.matches.on(from,
                reportResult.wrapAndApplyHeader(buffer, offset, header), matchmaking.results);
            default ->
            {
                // Nothing changes: an exception here would crash every replica.
            }
        }
    }

    private void on(final Node from, final ReadQueueDecoder command)
    {
        matchmaking.queueCommands.on(from, command);
        matchmaking.matches.republish(command.queue());
    }

    /** If a part finds no room, the earlier ones are dropped too, and the command is refused. */
    private void on(final Node from, final CommandPartDecoder command)
    {
        final StoredBytes bytes = matchmaking.bytes;
        command.wrapPart(part);
        if (!bytes.append(BytesPurpose.COMMAND, from.nodeId(), part, part.capacity()))
        {
            bytes.remove(BytesPurpose.COMMAND, from.nodeId());
        }
        if (command.isLast() == BooleanType.TRUE)
        {
            final DirectBuffer stored = bytes.read(BytesPurpose.COMMAND, from.nodeId());
            joined.putBytes(0, stored, 0, stored.capacity());
            bytes.remove(BytesPurpose.COMMAND, from.nodeId());
            if (isWhole(command.commandId(), stored.capacity()))
            {
                apply(from, joined, 0);
            }
            else
            {
                reply(from, command.commandId(), RefusalCode.FRAME_MALFORMED);
            }
        }
    }

    private boolean isWhole(final long commandId, final int length)
    {
        return FRAMES.check(COMMANDS, joined, 0, length) == RefusalCode.NONE &&
            (FrameSchema.templateId(joined, 0) == PlaceMatchDecoder.TEMPLATE_ID || FrameSchema.templateId(joined,
            0) == PutQueueDecoder.TEMPLATE_ID) && joined.getLong(MessageHeaderDecoder.ENCODED_LENGTH,
            ByteOrder.LITTLE_ENDIAN) == commandId;
    }

    private void reply(final Node to, final long commandId, final RefusalCode code)
    {
        final int count = Math.min(placer.refused().size(), MatchCommandAppliedEncoder.RefusedEncoder.countMaxValue());
        final MatchCommandAppliedEncoder.RefusedEncoder users = applied.wrapAndApplyHeader(outboxes.scratch(), 0,
            outboxes.header()).commandId(commandId).code(code).refusedCount(count);
        for (int i = 0; i < count; i++)
        {
            users.next().userId(placer.refused().getLong(i));
        }
        placer.refused().clear();
        outboxes.send(to, applied.limit());
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
    }
}
