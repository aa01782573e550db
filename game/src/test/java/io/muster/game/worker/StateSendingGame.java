package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.stream.IntStream;

/**
 * A game that sends a state of 600 bytes at each of 30 ticks a second. After an input that begins with "e" it sends
 * events instead, after one with "n" nothing, and after "p" and a count so many large states. The bytes begin with the
 * number of the tick.
 */
final class StateSendingGame implements Game
{
    static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "showcase";
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public int ticksPerSecond()
        {
            return 30;
        }

        @Override
        public int inputBytesMax()
        {
            return 4096;
        }

        @Override
        public Game newGame()
        {
            return new StateSendingGame();
        }
    }

    static final int PART_BYTES = 4_000;

    private static final int BYTES = 600;

    private final ExpandableArrayBuffer state = new ExpandableArrayBuffer(PART_BYTES);
    private Stage stage;
    private char mode = 's';
    private int inputBytes;
    private int parts;

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        mode = (char)payload.getByte(offset);
        parts = payload.getByte(offset + length - 1);
        inputBytes += length;
    }

    @Override
    public void tick(final long tick)
    {
        state.setMemory(0, BYTES, (byte)' ');
        state.putStringWithoutLengthAscii(0, "tick " + tick + " inputs " + inputBytes);
        switch (mode)
        {
            case 'e' -> stage.broadcast(state, 0, BYTES);
            case 'n' -> inputBytes = 0;
            case 'p' -> IntStream.range(0, parts)
                .forEach((part) -> stage.sendTypedState(-1, parts > 31 ? 80 + part : part, state, 0, PART_BYTES));
            default -> stage.broadcastState(5, state, 0, BYTES);
        }
    }
}
