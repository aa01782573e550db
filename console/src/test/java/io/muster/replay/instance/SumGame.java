package io.muster.replay.instance;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.LeaveReason;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongUnaryOperator;

/** Adds up its players' inputs. Every tenth tick it adds the result of {@link SumGameType#extra}, and sends the sum. */
final class SumGame implements Game
{
    /** @param extra returns the number to add to a sum. */
    record SumGameType(LongUnaryOperator extra) implements GameType
    {
        @Override
        public String name()
        {
            return "toy";
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return 4;
        }

        @Override
        public Game newGame()
        {
            return new SumGame(extra);
        }
    }

    /** Sums below this are not sent. */
    static final long SECRET = 1_000;

    private final UnsafeBuffer word = new UnsafeBuffer(new byte[Long.BYTES]);
    private final LongUnaryOperator extra;
    private final long[] sums = new long[4];
    private Stage stage;

    SumGame(final LongUnaryOperator extra)
    {
        this.extra = extra;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        sums[seat] = player.name().length();
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        sums[seat] = 0;
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        sums[seat] += payload.getByte(offset);
    }

    @Override
    public void tick(final long tick)
    {
        if (tick % 10 == 0)
        {
            sums[2] += extra.applyAsLong(sums[2]);
            word.putLong(0, sums[0] + sums[1] + (sums[2] < SECRET ? 0 : sums[2]));
            stage.broadcast(word, 0, Long.BYTES);
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        for (int i = 0; i < sums.length; i++)
        {
            buffer.putLong(offset + i * Long.BYTES, sums[i]);
        }
        return sums.length * Long.BYTES;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int i = 0; i < sums.length; i++)
        {
            sums[i] = buffer.getLong(offset + i * Long.BYTES);
        }
    }
}
