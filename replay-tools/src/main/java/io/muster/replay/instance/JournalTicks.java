package io.muster.replay.instance;

import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.journal.JournalReplay;
import io.muster.node.capture.CaptureReader;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.TypedMessage;
import org.agrona.collections.LongArrayList;

/** An index of a part of a journal: the ticks at which a replay can start, and those of the moves. */
final class JournalTicks
{
    /** Of a tick with more moves only so many are noted, which bounds the index by the number of ticks. */
    private static final int MOVES_OF_A_TICK_MAX = 8;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameInputDecoder input = new GameInputDecoder();
    private final LongArrayList starts = new LongArrayList();
    private final LongArrayList moves = new LongArrayList();
    private RecordedGame game = RecordedGame.UNKNOWN;
    private long last;
    private boolean hasCalls;

    /** True if a replay can start with the present message of a journal. */
    static boolean isStart(final CaptureReader reader)
    {
        final int template = new MessageHeaderDecoder().wrap(reader.buffer(), reader.offset()).templateId();
        return template == GameBegunDecoder.TEMPLATE_ID || template == GameStateDecoder.TEMPLATE_ID;
    }

    /** Notes the next message of the journal. */
    void add(final CaptureReader reader)
    {
        last = JournalPart.stepOf(reader).tick();
        final int template = header.wrap(reader.buffer(), reader.offset()).templateId();
        hasCalls |= JournalReplay.isCall(template);
        if (isStart(reader))
        {
            game = starts.isEmpty() ? RecordedGame.of(reader) : game;
            starts.addLong(last);
        }
        else if (template == GameInputDecoder.TEMPLATE_ID &&
            (moves.size() < MOVES_OF_A_TICK_MAX || moves.getLong(moves.size() - MOVES_OF_A_TICK_MAX) != last) &&
            !TypedMessage.isAck(
            MessagePrinter.bytesOf(input.wrapAndApplyHeader(reader.buffer(), reader.offset(), header)::wrapPayload)))
        {
            moves.addLong(last);
        }
    }

    RecordedGame game()
    {
        return game;
    }

    long[] starts()
    {
        return starts.toLongArray();
    }

    long[] moves()
    {
        return moves.toLongArray();
    }

    /** False for the two states that a standby records when it differs from its primary. */
    boolean hasCalls()
    {
        return hasCalls;
    }

    long last()
    {
        return last;
    }
}
