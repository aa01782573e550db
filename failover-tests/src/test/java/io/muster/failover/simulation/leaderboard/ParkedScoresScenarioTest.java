package io.muster.failover.simulation.leaderboard;

import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.leaderboard.ScoreEntry;
import io.muster.world.leaderboard.ScorePage;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A table of 100 scores. A leaderboard that finds it full must end with the same ranks as with enough room. */
class ParkedScoresScenarioTest
{
    private static final int SCORES_MAX = 100;

    private final StoreFeature store = new StoreFeature();
    private final LeaderboardFeature boards = new LeaderboardFeature(store);
    private final SimulatedWorld world =
        SimulatedWorld.scripted(1, (limits) -> limits.with(ClusterSetting.SCORES_MAX, SCORES_MAX), store, boards);
    private long keys;

    @ParameterizedTest
    @CsvSource({ "BEST,true", "LAST,true", "SUM,true", "BEST,false", "LAST,false", "SUM,false" })
    void shouldCountEachParkedScoreAtTheEndOfTheSeasonOrWhenThereIsRoom(
        final ScoreOperator operator, final boolean isClosed)
    {
        play("roomy", operator);
        final List<String> expected = ranks("roomy");
        change("roomy", LeaderboardChange.DELETE, 0);
        fill();

        play("tight", operator);
        assertTrue(parkedOf("tight") > 0);
        change(isClosed ? "tight" : "filler", isClosed ? LeaderboardChange.CLOSE : LeaderboardChange.DELETE, 0);
        world.await("Convergence", 10_000, () -> isClosed ? isStored("tight") : parkedOf("tight") == 0, "parked");

        assertEquals(expected, ranks("tight"));
    }

    @Test
    void shouldShowTheBestScoreAtOnceAndRewardTheEntryThatItDisplaces()
    {
        fill();
        store.rows().setAway(true);
        score("filler", 777, 1_000_000);
        world.run(200);

        assertEquals("1: 777=1000000", ranks("filler").get(0));

        change("filler", LeaderboardChange.CLOSE, 0);
        world.run(200);
        final CompletableFuture<ScorePage> early = store.latestWorld().leaderboards().reader().top("filler", 1, "", 9);
        world.await("Convergence", 10_000, early::isDone, "the read has no result");
        assertEquals(RefusalCode.STORE_AWAY,
            early.handle((page, error) -> ReadRefusal.codeOf(error, RefusalCode.NONE)).join());
        store.rows().setAway(false);
        world.await("Convergence", 10_000, () -> isStored("filler"), "the season is not stored");
        world.run(200);

        assertEquals(List.of(100, 101), boards.read((reader) -> reader.around("filler", 1, "", 501, 3))
            .entries().stream().map(ScoreEntry::rank).toList());
        assertEquals(Map.of("cups", 1L), store.rows().peek(501).balances());
    }

    private void fill()
    {
        define("filler", ScoreOperator.BEST);
        LongStream.rangeClosed(1, SCORES_MAX).forEach((value) -> score("filler", 500 + value, value));
    }

    /** Scores for 90 accounts, with ties between accounts and with some strikes. */
    private void play(final String board, final ScoreOperator operator)
    {
        define(board, operator);
        final Random random = new Random(1);
        for (int i = 0; i < 540; i++)
        {
            score(board, 501 + i % 90, 1 + 6 * random.nextInt(20) + i / 90);
            if (i % 90 == 80)
            {
                change(board, LeaderboardChange.STRIKE, 501 + random.nextInt(80));
            }
        }
        world.run(300);
    }

    private List<String> ranks(final String board)
    {
        return boards.read((reader) -> reader.top(board, 1, "", 100)).entries().stream()
            .map((it) -> it.rank() + ": " + it.accountId() + "=" + it.value()).toList();
    }

    private long parkedOf(final String board)
    {
        return boards.read((reader) -> reader.board(board)).parked();
    }

    private boolean isStored(final String board)
    {
        final boolean isStored = !boards.read((reader) -> reader.seasons(board)).isEmpty();
        world.run(100);
        return isStored;
    }

    private void define(final String board, final ScoreOperator operator)
    {
        send((buffer, header) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(++keys)
            .board(Keyword.of(board)).scoreOperator(operator).order(ScoreOrder.DESCENDING)
            .subOrder(ScoreOrder.ASCENDING).schedule("").zone("UTC").rewards("101:cups=1").limit());
        world.run(300);
    }

    /** The key 0 is that of a game. */
    private void score(final String board, final long accountId, final long value)
    {
        send((buffer, header) -> new ReportScoreEncoder().wrapAndApplyHeader(buffer, 0, header).key(0)
            .board(Keyword.of(board)).accountId(accountId).value(value).subValue(0).instanceId(1).tick(1).limit());
    }

    private void change(final String board, final LeaderboardChange change, final long accountId)
    {
        send((buffer, header) -> new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(++keys)
            .board(Keyword.of(board)).accountId(accountId).change(change).limit());
    }

    private void send(final Outbox.Encoding command)
    {
        store.latestWorld().leaderboards().changes().send(0, command);
    }
}
