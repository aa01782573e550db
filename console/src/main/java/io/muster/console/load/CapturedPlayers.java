package io.muster.console.load;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.MusterFrames;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.ErrorCode;
import io.muster.replay.capture.CaptureCursor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/** Reads the actions of players from the captures of session nodes, for {@code bots --from-capture}. */
final class CapturedPlayers
{
    private static final Flow SENT = Flow.of("player>session,master,replica");
    private static final Flow RECEIVED = Flow.of("session,master,replica>player");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer field = new UnsafeBuffer(0, 0);
    private UserScript script;

    /**
     * Passes the frames of all directories to the scripts, in the order of their times.
     *
     * @throws io.muster.node.error.CodedException CAPTURE_UNPLAYABLE.
     */
    void read(final List<Path> directories, final CaptureScripts scripts)
    {
        final List<CaptureCursor> opened = new ArrayList<>();
        final Queue<CaptureCursor> byTime =
            new PriorityQueue<>(Comparator.comparingLong((cursor) -> cursor.reader().captured().timeNs()));
        try
        {
            directories.stream().distinct().forEach((directory) -> opened.add(open(directory)));
            opened.stream().filter(CapturedPlayers::nextFrame).forEach(byTime::add);
            for (CaptureCursor cursor = byTime.poll(); cursor != null; cursor = byTime.poll())
            {
                script = scripts.at(cursor.reader().captured().timeNs(), cursor.reader().captured().userId());
                if (script == null)
                {
                    return;
                }
                onFrame(cursor.buffer(), cursor.offset());
                if (nextFrame(cursor))
                {
                    byTime.add(cursor);
                }
            }
        }
        finally
        {
            opened.forEach(CaptureCursor::close);
        }
    }

    private static CaptureCursor open(final Path directory)
    {
        if (!CaptureReader.isCapture(directory))
        {
            throw ErrorCode.CAPTURE_UNPLAYABLE.exception(directory + " contains no capture");
        }
        return new CaptureCursor(directory, false);
    }

    /** Moves to the next valid frame from or to a user. */
    private static boolean nextFrame(final CaptureCursor cursor)
    {
        final CaptureReader reader = cursor.reader();
        while (cursor.next())
        {
            final Flow flow = reader.direction() == CaptureWay.FROM_PLAYER ? SENT : RECEIVED;
            if (cursor.isPlayerConnection() && reader.captured().userId() != 0 &&
                MusterFrames.FRAMES.check(flow, cursor.buffer(), cursor.offset(), cursor.length()) == RefusalCode.NONE)
            {
                return true;
            }
        }
        if (reader.corruption() != null)
        {
            throw ErrorCode.CAPTURE_UNPLAYABLE.exception(reader.corruption());
        }
        return false;
    }

    private void onFrame(final DirectBuffer buffer, final int at)
    {
        try
        {
            dispatch(buffer, at);
        }
        catch (final IllegalArgumentException invalid)
        {
            // The SDK cannot send a name that the servers refuse, so this frame is left out.
        }
    }

    private void dispatch(final DirectBuffer buffer, final int at)
    {
        switch (header.wrap(buffer, at).templateId())
        {
            case WelcomeDecoder.TEMPLATE_ID -> script.onWelcome();
            case DescribeUserDecoder.TEMPLATE_ID -> script.onDescribe();
            case FindDecoder.TEMPLATE_ID -> on(new FindDecoder().wrapAndApplyHeader(buffer, at, header));
            case CreateDecoder.TEMPLATE_ID -> on(new CreateDecoder().wrapAndApplyHeader(buffer, at, header));
            case JoinDecoder.TEMPLATE_ID -> on(new JoinDecoder().wrapAndApplyHeader(buffer, at, header));
            case FindRoomsDecoder.TEMPLATE_ID -> on(new FindRoomsDecoder().wrapAndApplyHeader(buffer, at, header));
            case CreateRoomDecoder.TEMPLATE_ID -> on(new CreateRoomDecoder().wrapAndApplyHeader(buffer, at, header));
            case JoinRoomDecoder.TEMPLATE_ID -> on(new JoinRoomDecoder().wrapAndApplyHeader(buffer, at, header));
            case InputDecoder.TEMPLATE_ID -> on(new InputDecoder().wrapAndApplyHeader(buffer, at, header));
            case SeatGrantedDecoder.TEMPLATE_ID -> on(new SeatGrantedDecoder().wrapAndApplyHeader(buffer, at, header));
            case SeatClosedDecoder.TEMPLATE_ID -> on(new SeatClosedDecoder().wrapAndApplyHeader(buffer, at, header));
            default ->
            {
                // The SDK sends acknowledgements and heartbeats by itself.
            }
        }
    }

    private void on(final FindDecoder message)
    {
        script.onFind(message.gameType(), message.instancesMax());
    }

    private void on(final CreateDecoder message)
    {
        final Map<String, String> words = new LinkedHashMap<>();
        final Map<String, Long> numbers = new LinkedHashMap<>();
        for (final CreateDecoder.AttributesDecoder attribute : message.attributes())
        {
            put(attribute.kind() == AttributeKind.KEYWORD, attribute.name(), attribute.value(), words, numbers);
        }
        script.onSeatRequested(words, numbers, copy(message::wrapParameters), copy(message::wrapJoinData));
    }

    private void on(final CreateRoomDecoder message)
    {
        final Map<String, String> words = new LinkedHashMap<>();
        final Map<String, Long> numbers = new LinkedHashMap<>();
        for (final CreateRoomDecoder.AttributesDecoder attribute : message.attributes())
        {
            put(attribute.kind() == AttributeKind.KEYWORD, attribute.name(), attribute.value(), words, numbers);
        }
        script.onSeatRequested(words, numbers, copy(message::wrapParameters), copy(message::wrapJoinData));
    }

    private static void put(
        final boolean isWord,
        final long name,
        final long value,
        final Map<String, String> words,
        final Map<String, Long> numbers)
    {
        if (isWord)
        {
            words.put(Keyword.text(name), Keyword.text(value));
        }
        else
        {
            numbers.put(Keyword.text(name), value);
        }
    }

    private void on(final FindRoomsDecoder message)
    {
        script.onFind(message.gameType(), message.roomsMax());
    }

    private void on(final JoinRoomDecoder message)
    {
        script.onSeatRequested(Map.of(), Map.of(), new byte[0], copy(message::wrapJoinData));
    }

    private void on(final JoinDecoder message)
    {
        script.onSeatRequested(Map.of(), Map.of(), new byte[0], copy(message::wrapJoinData));
    }

    private void on(final InputDecoder message)
    {
        script.onInput(message.instanceId(), message.inputSeq(), copy(message::wrapPayload));
    }

    private void on(final SeatGrantedDecoder message)
    {
        final boolean isMatch = message.requestSeq() == 0;
        script.onSeatGranted(message.eventSeq(), message.instanceId(), message.gameType(), message.seatsMax(), isMatch);
    }

    private void on(final SeatClosedDecoder message)
    {
        script.onSeatClosed(message.eventSeq(), message.instanceId());
    }

    private byte[] copy(final Consumer<DirectBuffer> wrap)
    {
        wrap.accept(field);
        final byte[] bytes = new byte[field.capacity()];
        field.getBytes(0, bytes);
        return bytes;
    }
}
