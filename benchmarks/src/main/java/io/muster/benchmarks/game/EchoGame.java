package io.muster.benchmarks.game;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.LeaveReason;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A game that returns each input to its player, in the tick that applies it. */
public final class EchoGame implements Game
{
    /** The name of the game type. */
    public static final String NAME = "echo";

    public static final int SEATS = 16;
    public static final int TICKS_PER_SECOND = 100;

    /** Describes the game to its host. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return NAME;
        }

        @Override
        public int ticksPerSecond()
        {
            return TICKS_PER_SECOND;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return SEATS;
        }

        @Override
        public Game newGame()
        {
            return new EchoGame();
        }
    }

    private Stage stage;
    private long inputs;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
    }

    @Override
    public void join(final int seat, final Player player)
    {
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        inputs++;
        stage.send(seat, payload, offset, length);
    }

    @Override
    public void tick(final long tick)
    {
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putLong(offset, inputs);
        return Long.BYTES;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        inputs = buffer.getLong(offset);
    }
}
