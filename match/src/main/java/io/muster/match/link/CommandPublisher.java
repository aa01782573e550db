package io.muster.match.link;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeQueueEncoder;
import io.muster.codecs.ChangeRangesEncoder;
import io.muster.codecs.CommandPartEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.ReadQueueEncoder;
import io.muster.codecs.ReadResultsEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportDrainEncoder;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.TextHash;
import io.muster.match.language.QueueDefinition;
import io.muster.match.ticket.Attribute;
import io.muster.node.link.MasterLink;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Sends commands to the master in order. Long ones go in parts. Those that the link cannot take yet wait here, and
 * meanwhile no pass runs.
 */
public final class CommandPublisher
{
    private static final int PART_BYTES = 960;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final UnsafeBuffer partBuffer = new UnsafeBuffer(new byte[MasterLink.COMMAND_BYTES_MAX]);
    private final ExpandableRingBuffer waiting = new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PlaceMatchEncoder placeMatch = new PlaceMatchEncoder();
    private final CommandPartEncoder commandPart = new CommandPartEncoder();
    private final ChangeRangesEncoder changeRanges = new ChangeRangesEncoder();
    private final ReadResultsEncoder readResults = new ReadResultsEncoder();
    private final ReportDrainEncoder reportDrain = new ReportDrainEncoder();
    private final Long2ObjectHashMap<Consumer<RefusalCode>> replies = new Long2ObjectHashMap<>();
    private final ExpandableRingBuffer.MessageConsumer toLink;
    /** These ids are negative, and those of matches positive. */
    private long commandId;

    public CommandPublisher(final MatchBackend backend)
    {
        toLink = (message, offset, length, headOffset) -> backend.sendCommand(message, offset, length);
    }

    public boolean isBackPressured()
    {
        return !waiting.isEmpty();
    }

    public int flush()
    {
        return waiting.isEmpty() ? 0 : waiting.consume(toLink, Integer.MAX_VALUE);
    }

    /** Drops the commands of an incarnation that has ended. Their results are unknown. */
    public void clear()
    {
        waiting.reset(0);
        replies.values().forEach((reply) -> reply.accept(RefusalCode.MASTER_UNAVAILABLE));
        replies.clear();
    }

    public void onReply(final long id, final RefusalCode code)
    {
        final Consumer<RefusalCode> reply = replies.remove(id);
        if (reply != null)
        {
            reply.accept(code);
        }
    }

    /** Begins a PlaceMatch, which {@link #sendMatch} sends. */
    public PlaceMatchEncoder beginMatch(final long matchId)
    {
        return placeMatch.wrapAndApplyHeader(buffer, 0, header).matchId(matchId);
    }

    public void sendMatch(final long matchId)
    {
        send(matchId, placeMatch.limit());
    }

    public void putQueue(final long queue, final int versionSeen, final QueueDefinition definition,
        final Consumer<RefusalCode> reply)
    {
        final long id = expect(reply);
        send(id, encode(buffer, queue, definition).commandId(id).versionSeen(versionSeen).limit());
    }

    /** Returns the PutQueue of a queue that is part of a version of the games. */
    public static byte[] messageOf(final long queue, final QueueDefinition definition)
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final int length = encode(message, queue, definition).limit();
        return Arrays.copyOf(message.byteArray(), length);
    }

    private static PutQueueEncoder encode(
        final MutableDirectBuffer target, final long queue, final QueueDefinition definition)
    {
        final Attribute key = definition.rules.algorithm.key();
        final byte[] text = definition.bytes();
        return new PutQueueEncoder().wrapAndApplyHeader(target, 0, new MessageHeaderEncoder()).queue(queue)
            .keyName(key == null ? 0 : TextHash.of(key.from())).timeoutMs(definition.timeoutMs)
            .putGameType(GameTypes.bytesOf(definition.game), 0).putDefinition(text, 0, text.length);
    }

    public void changeQueue(final long queue, final QueueState state, final Consumer<RefusalCode> reply)
    {
        send(0, new ChangeQueueEncoder().wrapAndApplyHeader(buffer, 0, header).commandId(expect(reply)).queue(queue)
            .state(state).limit());
    }

    public void changeRanges(final QueueRoute route, final RangeAction action, final long point,
        final Consumer<RefusalCode> reply)
    {
        send(0, beginRanges(route, reply).action(action).point(point).nodeId(0).byNodeId(0).limit());
    }

    public void replace(final QueueRoute route, final int nodeId, final int byNodeId, final Consumer<RefusalCode> reply)
    {
        send(0, beginRanges(route, reply).action(RangeAction.REPLACE).point(0).nodeId(nodeId).byNodeId(byNodeId)
            .limit());
    }

    private ChangeRangesEncoder beginRanges(final QueueRoute route, final Consumer<RefusalCode> reply)
    {
        return changeRanges.wrapAndApplyHeader(buffer, 0, header).commandId(expect(reply)).queue(route.queue)
            .epoch(route.ranges.epoch());
    }

    public void readQueue(final long queue)
    {
        send(0, new ReadQueueEncoder().wrapAndApplyHeader(buffer, 0, header).queue(queue).limit());
    }

    public void readResults(final long afterSeq)
    {
        send(0, readResults.wrapAndApplyHeader(buffer, 0, header).afterSeq(afterSeq).limit());
    }

    public void reportDrain(final int left)
    {
        send(0, reportDrain.wrapAndApplyHeader(buffer, 0, header).left(left).limit());
    }

    private long expect(final Consumer<RefusalCode> reply)
    {
        replies.put(--commandId, reply);
        return commandId;
    }

    private void send(final long id, final int length)
    {
        if (length <= MasterLink.COMMAND_BYTES_MAX)
        {
            waiting.append(buffer, 0, length);
        }
        for (int at = 0; at < length && length > MasterLink.COMMAND_BYTES_MAX; at += PART_BYTES)
        {
            commandPart.wrapAndApplyHeader(partBuffer, 0, header).commandId(id).isLast(at + PART_BYTES >= length ?
                BooleanType.TRUE : BooleanType.FALSE).putPart(buffer, at, Math.min(PART_BYTES, length - at));
            waiting.append(partBuffer, 0, commandPart.limit());
        }
        flush();
    }
}
