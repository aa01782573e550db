package io.muster.failover.simulation.party;

import io.muster.codecs.GameTypes;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.concurrent.UnsafeBuffer;

/** A short game for parties, which declines some players. */
final class SquadGame implements Game
{
    static final String NAME = "squad";
    /** The name as the model has it. */
    static final long TYPE = GameTypes.head(new UnsafeBuffer(GameTypes.bytesOf(NAME)), 0);
    static final int SEATS = 4;

    private final Type type;
    private Stage stage;

    /** Its type, with the players that it declines. */
    static final class Type implements GameType, SimulatedGameNode.WithoutSnapshots
    {
        long bannedUserId;
        int decliningPercent;
        int ticks = 10;

        @Override
        public String name()
        {
            return NAME;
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
            return SEATS;
        }

        @Override
        public Game newGame()
        {
            return new SquadGame(this);
        }
    }

    private SquadGame(final Type type)
    {
        this.type = type;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        stage.setTimer(0, type.ticks);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return player.userId() != type.bannedUserId && stage.random().nextInt(100) >= type.decliningPercent ||
            stage.decline("not today");
    }

    @Override
    public void timer(final int timer)
    {
        stage.end();
    }
}
