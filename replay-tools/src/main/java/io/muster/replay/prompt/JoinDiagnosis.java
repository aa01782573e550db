package io.muster.replay.prompt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserRequestWriter;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.command.ApplyResult;
import io.muster.operations.find.Records;
import io.muster.replay.state.OutboxPoller;
import io.muster.replay.state.ReplayedMaster;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Explains whether a user could join an instance at a position. It applies the command that the user's session node
 * would send to a copy of the engine, so the result is what the master would have done.
 */
final class JoinDiagnosis
{
    private static final long UNKNOWN = -1;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final ReplayedMaster master;
    private final Records records;
    private RefusalCode code;
    private int offeredTo;
    private ApplyResult outcome;

    JoinDiagnosis(final ReplayedMaster master)
    {
        this.master = master;
        records = master.records();
    }

    /** Returns the explanation, of one or two sentences. */
    String explain(final long instanceId, final String userName)
    {
        final Optional<ObjectNode> found = records.user(userName);
        if (found.isEmpty())
        {
            return "there is no user " + userName + " at this position";
        }
        final ObjectNode user = found.get();
        final int nodeId = user.path("node").asInt();
        final int slot = slotOf(nodeId);
        if (slot == UNKNOWN)
        {
            return userName + " has been disconnected for " + user.path("awayMs").asLong() +
                " ms, and cannot join before it reconnects";
        }
        apply(instanceId, user.path("id").asLong(), nodeId, slot);
        if (code != null)
        {
            return code + ": " + reason(instanceId, user);
        }
        return offeredTo == 0 ? "the master would send no answer; the result of the command is " + outcome :
            "the user could join: the master would offer the seat to the game on node " + offeredTo +
            ", which may still decline it (SeatDeclined)";
    }

    private int slotOf(final int nodeId)
    {
        final NodeView nodes = master.engine().nodes();
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            if (nodes.isTaken(slot) && nodes.nodeId(slot) == nodeId && nodes.isUp(slot))
            {
                return slot;
            }
        }
        return (int)UNKNOWN;
    }

    private void apply(final long instanceId, final long userId, final int nodeId, final int slot)
    {
        final long requestSeq = requestSeq(userId) + 1;
        final Engine copy = master.newEngine();
        master.engine().writeSnapshot(copy::restore);
        copy.finishRestore();
        // The request would end a log of schema 1, and with it the numbering of events.
        copy.schema1().end();
        final OutboxPoller outboxes = new OutboxPoller();
        outboxes.reset(copy);

        final UnsafeBuffer command = new UnsafeBuffer(new byte[128]);
        final int commandBytes = new UserRequestWriter().begin(command, userId, requestSeq, 0).join(instanceId);
        final NodeView nodes = copy.nodes();
        final CommandBatchEncoder batch = new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, header)
            .incarnation(nodes.incarnation(slot))
            .firstCommandSeq(nodes.commandSeq(slot) + 1)
            .ackedEventSeq(0)
            .nodeId(nodeId);
        batch.commandsCount(1).next().putMessage(command, 0, commandBytes);
        outcome = copy.apply(master.entry().timestampMs(), master.position(), buffer, 0,
            MessageHeaderEncoder.ENCODED_LENGTH + batch.encodedLength());

        code = null;
        offeredTo = 0;
        outboxes.poll(copy, (toNodeId, eventSeq, event, offset, length) -> onEvent(toNodeId, event, offset));
    }

    private long requestSeq(final long userId)
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindUserEncoder query = new FindUserEncoder();
        query.wrapAndApplyHeader(buffer, 0, header).queryId(1).position(0).userId(userId).nodeId(0);
        master.engine().query(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + query.encodedLength(),
            master.position(), result);
        return new UserFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).requestSeq();
    }

    private void onEvent(final int toNodeId, final DirectBuffer event, final int offset)
    {
        final MessageHeaderDecoder eventHeader = new MessageHeaderDecoder().wrap(event, offset);
        if (eventHeader.templateId() == UserMessageDecoder.TEMPLATE_ID)
        {
            final UserMessageDecoder toUser = new UserMessageDecoder().wrapAndApplyHeader(event, offset, eventHeader);
            final int message = toUser.limit() + UserMessageDecoder.messageHeaderLength();
            if (eventHeader.wrap(event, message).templateId() == RefusedDecoder.TEMPLATE_ID)
            {
                code = new RefusedDecoder().wrapAndApplyHeader(event, message, eventHeader).code();
            }
        }
        else if (eventHeader.templateId() == OfferSeatDecoder.TEMPLATE_ID)
        {
            offeredTo = toNodeId;
        }
    }

    private String reason(final long instanceId, final ObjectNode user)
    {
        return switch (code)
        {
            case REQUEST_PENDING -> "the user waits for a seat in instance " + user.path("instance").asLong() + " (" +
                user.path("state").asText() + "), which its game must answer first";
            case ALREADY_SEATED -> "the user has seat " + user.path("seat").asInt() + " in instance " +
                user.path("instance").asLong() + " (" + user.path("state").asText() + "), and must leave it first";
            case INSTANCE_FULL -> "every seat of instance " + instanceId + " is taken, by " + seated(instanceId) +
                "; one of them must leave first";
            case INSTANCE_ENDED -> "instance " + instanceId + " has ended";
            case INSTANCE_UNKNOWN -> "no instance " + instanceId + " has existed up to this position";
            default -> "the master would refuse the request";
        };
    }

    private String seated(final long instanceId)
    {
        return records.all("users", "instance=" + instanceId).stream()
            .map((it) -> it.path("name").asText() + " (" + it.path("id").asLong() + ")")
            .collect(Collectors.joining(", "));
    }
}
