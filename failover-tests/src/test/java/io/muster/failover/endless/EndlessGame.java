package io.muster.failover.endless;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;

import java.util.concurrent.Semaphore;

/** A game that waits for ever in its first input, where no check reaches it. Its test packs it into a jar. */
public final class EndlessGame implements GameType
{
    @Override
    public String name()
    {
        return "endless";
    }

    @Override
    public int seatsMax()
    {
        return 2;
    }

    @Override
    public Game newGame()
    {
        return new EndlessInstance();
    }

    /** An instance of the game. */
    public static final class EndlessInstance implements Game
    {
        @Override
        public void init(final Stage stage)
        {
        }

        @Override
        public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
