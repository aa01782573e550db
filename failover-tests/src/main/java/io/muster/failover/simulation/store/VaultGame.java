package io.muster.failover.simulation.store;

import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.game.Change;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameEvent;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A game that saves, grants and spends at random, also for a player that has left, and always saves when a seat ends.
 * A game of a {@link LedgerGameType} inside it answers the inputs, and declines, removes, ends and fails.
 */
final class VaultGame implements Game
{
    static final String NAME = "vault";
    static final String COINS = "coins";
    static final String SAVES = "saves";
    static final String DOCUMENT = "progress";

    private static final int COINS_MAX = 20;

    private static final String TOO_LONG = "x".repeat(GameEvent.FIELDS_LENGTH_MAX);

    private final GameEvent wrote = new GameEvent("wrote");
    private final StoreFeature feature;
    private final SimulatedGameNode node;
    private final Game inner;
    private final Map<Long, Effect> byNumber = new HashMap<>();
    private Stage stage;
    private Player departed;

    /** Its type on one game node. @param nodeIndex among the game nodes. */
    record Type(StoreFeature feature, int nodeIndex) implements GameType
    {
        static final int SEATS = 4;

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
        public int seatsMax()
        {
            return SEATS;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of(SAVES, 64));
        }

        @Override
        public List<Leaderboard> leaderboards()
        {
            return feature.leaderboards;
        }

        @Override
        public Game newGame()
        {
            return new VaultGame(feature, feature.gameNodes.get(nodeIndex));
        }
    }

    private VaultGame(final StoreFeature feature, final SimulatedGameNode node)
    {
        this.feature = feature;
        this.node = node;
        inner = feature.innerType.newGame();
    }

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
        feature.seats.put(player.accountId(), new VaultSeat(this, node, player));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        inner.leave(seat, player, reason);
        write(player, 0, true, true);
        departed = player;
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
        feature.tickActions.forEach((action) -> action.accept(stage));
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            writeSometimes(stage.player(seat), true);
        }
        writeSometimes(stage.random().nextInt(4) == 0 ? departed : null, false);
    }

    private void writeSometimes(final Player player, final boolean isSeated)
    {
        if (player != null && stage.random().nextInt(100) < feature.writePercent)
        {
            final int choice = stage.random().nextInt(4);
            final long coins = (1 + stage.random().nextInt(COINS_MAX)) * (choice == 0 ? -1 : choice == 1 ? 0 : 1);
            write(player, coins, choice == 1 || choice == 2, isSeated);
        }
    }

    @Override
    public void terminate()
    {
        IntStream.range(0, stage.seatsMax()).mapToObj(stage::player).filter(Objects::nonNull)
            .forEach((player) -> write(player, 0, true, true));
    }

    /** Makes one write. @param coins to grant, or if negative to spend. @return null for a visitor. */
    Effect write(final Player player, final long coins, final boolean saves, final boolean isSeated)
    {
        if (!player.hasAccount())
        {
            return null;
        }
        final Effect effect = feature.store.effectOnce.add(player.accountId(), coins, isSeated, node);
        final String id = Integer.toString(effect.id);
        final List<Change> changes = new ArrayList<>();
        if (saves)
        {
            changes.add(Change.store(SAVES, DOCUMENT, id));
        }
        if (coins != 0)
        {
            changes.add(coins > 0 ? Change.grant(COINS, coins, id) : Change.spend(COINS, -coins, id));
        }
        stage.record(wrote.by(player).with("effect", coins == COINS_MAX ? TOO_LONG : id));
        byNumber.put(stage.write(player, changes.toArray(Change[]::new)), effect);
        return effect;
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        // The other writes are those of another feature's actions.
        if (byNumber.containsKey(outcome.number()))
        {
            feature.store.effectOnce.onOutcome(byNumber.get(outcome.number()), outcome);
        }
    }
}
