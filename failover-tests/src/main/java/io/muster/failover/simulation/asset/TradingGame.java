package io.muster.failover.simulation.asset;

import io.muster.failover.simulation.guild.GuildFeature;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;

import java.util.List;

/** A game that counts the assets of its players. A game of a {@link LedgerGameType} inside it answers the inputs. */
abstract class TradingGame implements Game
{
    static final int SEATS = 4;

    final AssetFeature feature;
    final Game inner;

    Stage stage;

    /** The type of a market or a stall on one game node. @param nodeIndex among the game nodes. */
    record Type(String name, AssetFeature feature, int nodeIndex) implements GameType
    {
        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMax()
        {
            return SEATS;
        }

        @Override
        public boolean usesStore()
        {
            return true;
        }

        @Override
        public boolean wantsStandby()
        {
            return name.equals(MarketGame.NAME);
        }

        @Override
        public List<String> tradableAssets()
        {
            return List.of(AssetFeature.ORE, AssetFeature.SWORD, GuildFeature.GEMS);
        }

        @Override
        public Game newGame()
        {
            return name.equals(MarketGame.NAME) ? new MarketGame(feature) : new StallGame(feature, nodeIndex);
        }
    }

    TradingGame(final AssetFeature feature)
    {
        this.feature = feature;
        inner = feature.innerType.newGame();
    }

    /** Runs in each tick for each seated account. */
    abstract void trade(int seat, Player player);

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        inner.init(stage);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return inner.joinAttempt(seat, player);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        inner.join(seat, player);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        inner.leave(seat, player, reason);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        inner.input(seat, payload, offset, length);
    }

    @Override
    public void tick(final long tick)
    {
        inner.tick(tick);
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            if (stage.player(seat) != null && stage.player(seat).hasAccount())
            {
                trade(seat, stage.player(seat));
            }
        }
    }
}
