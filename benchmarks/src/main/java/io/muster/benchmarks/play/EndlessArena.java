package io.muster.benchmarks.play;

import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The arena as Colyseus runs it: a round never ends, and there are no events, coins or attributes. */
public final class EndlessArena implements GameType
{
    static final String NAME = "endless-arena";

    @Override
    public String name()
    {
        return NAME;
    }

    @Override
    public int ticksPerSecond()
    {
        return ArenaLoad.RATE;
    }

    @Override
    public int seatsMin()
    {
        return 1;
    }

    @Override
    public int seatsMax()
    {
        return ArenaLoad.SEATS;
    }

    @Override
    public Game newGame()
    {
        return new EndlessRound();
    }

    private static final class EndlessRound implements Game
    {
        private static final int STATE_BYTES_MAX = 512;

        private final UnsafeBuffer output = new UnsafeBuffer(new byte[STATE_BYTES_MAX]);
        private final MessageHeaderEncoder header = new MessageHeaderEncoder();
        private final ArenaStateEncoder state = new ArenaStateEncoder();
        private final long[] moves = new long[ArenaLoad.SEATS];
        private final int[] x = new int[ArenaLoad.SEATS];
        private final int[] y = new int[ArenaLoad.SEATS];
        private Stage stage;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public void input(final int seat, final DirectBuffer move, final int offset, final int length)
        {
            moves[seat]++;
            x[seat] += move.getByte(offset + MessageHeaderEncoder.ENCODED_LENGTH);
            y[seat] += move.getByte(offset + MessageHeaderEncoder.ENCODED_LENGTH + 1);
        }

        @Override
        public void tick(final long tick)
        {
            final ArenaStateEncoder.AvatarsEncoder avatars =
                state.wrapAndApplyHeader(output, 0, header).ticksLeft(1).avatarsCount(moves.length);
            for (short seat = 0; seat < moves.length; seat++)
            {
                avatars.next().moves(moves[seat]).x(x[seat]).y(y[seat]).seat(seat);
            }
            stage.broadcast(output, 0, state.limit());
        }
    }
}
