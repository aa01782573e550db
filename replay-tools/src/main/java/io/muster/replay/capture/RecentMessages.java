package io.muster.replay.capture;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.CapturedDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameSaidDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameStateSentDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.UserDescribedDecoder;
import io.muster.node.capture.CaptureReader;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.TypedMessage;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import static io.muster.node.text.PlainJson.JSON;

/** The latest captured messages of one user or instance: the packets of play, and apart from them the rarer events. */
public final class RecentMessages
{
    /** The newest file may have just been started. */
    private static final int FILES = 2;
    private static final int MESSAGES_MAX = 30;
    private static final Set<Integer> PACKETS = Set.of(InputDecoder.TEMPLATE_ID, OutputDecoder.TEMPLATE_ID,
        StateDecoder.TEMPLATE_ID, GameInputDecoder.TEMPLATE_ID, GameSaidDecoder.TEMPLATE_ID,
        GameStateSentDecoder.TEMPLATE_ID);
    private static final Set<Integer> OMITTED = Set.of(OutputAckDecoder.TEMPLATE_ID, GameTickedDecoder.TEMPLATE_ID,
        PlayerHeartbeatDecoder.TEMPLATE_ID, SessionHeartbeatDecoder.TEMPLATE_ID, GameStateDecoder.TEMPLATE_ID,
        GameTimerDecoder.TEMPLATE_ID, DescribeUserDecoder.TEMPLATE_ID, UserDescribedDecoder.TEMPLATE_ID);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StringBuilder text = new StringBuilder();
    private final MessagePrinter printer = new MessagePrinter(text, true);
    private final List<CopiedMessage> events = new ArrayList<>();
    private final List<CopiedMessage> packets = new ArrayList<>();
    /** The packets of a journal without the acknowledgements and deltas of a typed game. */
    private final List<CopiedMessage> moves = new ArrayList<>();
    private CopiedMessage snapshot;
    private long firstReadNs = Long.MAX_VALUE;
    /** Earlier events may be missing, because their file was not read or the list was full. */
    private long omittedUntilNs;

    private record CopiedMessage(long timeNs, long position, int nodeId, long peer, CaptureWay way, byte[] bytes)
    {
    }

    /** Adds the messages of a user from the capture of a session node. */
    public void readUser(final Path capture, final long userId)
    {
        read(capture, (captured) -> captured.userId() == userId);
    }

    /** Adds the journal of an instance from the capture of a game node. */
    public void readInstance(final Path capture, final long instanceId)
    {
        read(capture, (captured) -> captured.way() == CaptureWay.JOURNAL && captured.peer() == instanceId);
    }

    private void read(final Path capture, final Predicate<CapturedDecoder> selection)
    {
        try (CaptureReader reader = CaptureReader.ofNewest(capture, FILES))
        {
            boolean skipsFiles = CaptureReader.fileCount(capture) > FILES;
            while (reader.next())
            {
                firstReadNs = Math.min(firstReadNs, reader.captured().timeNs());
                if (skipsFiles)
                {
                    omittedUntilNs = Math.max(omittedUntilNs, reader.captured().timeNs());
                    skipsFiles = false;
                }
                printer.learn(reader);
                if (selection.test(reader.captured()))
                {
                    add(reader);
                }
            }
        }
    }

    private void add(final CaptureReader reader)
    {
        final int template = reader.length() < MessageHeaderDecoder.ENCODED_LENGTH ?
            0 : header.wrap(reader.buffer(), reader.offset()).templateId();
        if (OMITTED.contains(template) && template != GameStateDecoder.TEMPLATE_ID)
        {
            return;
        }
        final byte[] bytes = new byte[reader.length()];
        reader.buffer().getBytes(reader.offset(), bytes);
        final CapturedDecoder captured = reader.captured();
        final CopiedMessage message = new CopiedMessage(
            captured.timeNs(), captured.position(), reader.nodeId(), captured.peer(), captured.way(), bytes);
        if (template == GameStateDecoder.TEMPLATE_ID)
        {
            snapshot = snapshot == null || snapshot.timeNs < message.timeNs ? message : snapshot;
            return;
        }
        add(message, PACKETS.contains(template) ? packets : events);
        if (isMove(reader, template))
        {
            add(message, moves);
        }
    }

    private boolean isMove(final CaptureReader reader, final int template)
    {
        if (template == GameInputDecoder.TEMPLATE_ID && reader.direction() == CaptureWay.JOURNAL)
        {
            final GameInputDecoder input =
                new GameInputDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header);
            return !TypedMessage.isAck(MessagePrinter.bytesOf(input::wrapPayload));
        }
        if (template == GameSaidDecoder.TEMPLATE_ID && reader.direction() == CaptureWay.JOURNAL)
        {
            final GameSaidDecoder output =
                new GameSaidDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header);
            return !TypedMessage.isDelta(MessagePrinter.bytesOf(output::wrapPayload));
        }
        return false;
    }

    private void add(final CopiedMessage message, final List<CopiedMessage> list)
    {
        list.add(0, message);
        list.sort(Comparator.comparingLong(CopiedMessage::timeNs).reversed());
        if (list.size() > MESSAGES_MAX)
        {
            list.remove(MESSAGES_MAX);
            if (list == events)
            {
                omittedUntilNs = Math.max(omittedUntilNs, list.get(MESSAGES_MAX - 1).timeNs);
            }
        }
    }

    /**
     * Returns the messages, newest first. The printer hides keys. {@code sinceMs} is the time from which no event is
     * omitted; it is missing if nothing was captured. {@code state} is the latest snapshot of a typed game, and
     * {@code moves} has its inputs and events.
     */
    public ObjectNode toJson()
    {
        final ObjectNode json = JSON.createObjectNode();
        if (firstReadNs != Long.MAX_VALUE)
        {
            json.put("sinceMs", TimeUnit.NANOSECONDS.toMillis(Math.max(firstReadNs, omittedUntilNs)));
        }
        // The snapshot is first, since the printer may learn from it which types the instance has.
        final ObjectNode state = snapshot == null ? null : toJson(snapshot);
        json.putArray("events").addAll(events.stream().map(this::toJson).toList());
        json.putArray("packets").addAll(packets.stream().map(this::toJson).toList());
        if (snapshot != null && printer.isTyped(snapshot.peer))
        {
            json.set("state", state);
            json.putArray("moves").addAll(moves.stream().map(this::toJson).toList());
        }
        return json;
    }

    private ObjectNode toJson(final CopiedMessage message)
    {
        text.setLength(0);
        if (message.bytes.length > 0)
        {
            printer.print(new UnsafeBuffer(message.bytes), 0, message.bytes.length, message.way);
        }
        return JSON.createObjectNode().put("timeMs", TimeUnit.NANOSECONDS.toMillis(message.timeNs))
            .put("position", message.position).put("node", message.nodeId).put("peer", message.peer)
            .put("way", message.way.name()).putRawValue("message", new RawValue(text.isEmpty() ? "{}" :
                text.toString()));
    }
}
