package io.muster.failover.simulation.leaderboard;

import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Leaderboard;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.world.leaderboard.ScoreEntry;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real game nodes report more scores than the table and the feed hold together, while the store is away. */
class FullFeedScenarioTest
{
    private static final String BOARD = "kills";
    private static final int FEED_MAX = 1_024;

    private final StoreFeature store = new StoreFeature();
    private final LeaderboardFeature boards = new LeaderboardFeature(store);
    private int unscored;

    @Test
    void shouldCountEveryScoreOnceWhenTheStoreIsBack()
    {
        store.addToGame(Leaderboard.sum(BOARD), this::score);
        final SimulatedWorld world = SimulatedWorld.scripted(1, (limits) ->
            limits.with(ClusterSetting.SCORES_MAX, 1).with(ClusterSetting.FEED_MAX, FEED_MAX), store, boards);
        for (int i = 0; i < 3; i++)
        {
            final SimulatedPlayer player = world.players().add();
            world.await("Convergence", 10_000, player::isFree, "a player cannot log in");
            player.create(GameTypes.bytesOf("vault"));
        }
        world.run(2_000);

        store.rows().setAway(true);
        unscored = 4 * FEED_MAX;
        world.run(8_000);
        assertEquals(0, unscored);
        assertTrue(boards.read((reader) -> reader.board(BOARD)).parked() < FEED_MAX);
        store.rows().setAway(false);
        world.run(15_000);
        store.latestWorld().leaderboards().changes().send(1, (buffer, header) ->
            new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(1).board(Keyword.of(BOARD))
                .accountId(0).change(LeaderboardChange.CLOSE).limit());
        world.run(5_000);

        assertEquals(4L * FEED_MAX, boards.read((reader) -> reader.top(BOARD, 1, "", 10)).entries().stream()
            .mapToLong(ScoreEntry::value).sum());
        assertEquals(0, world.checker().model().engine().refusals(RefusalCode.SCORES_FULL));
    }

    private void score(final Stage stage)
    {
        final Player player = stage.player(0);
        for (int i = 0; i < 64 && unscored > 0 && player != null && player.hasAccount(); i++, unscored--)
        {
            stage.score(player, BOARD, 1);
        }
    }
}
