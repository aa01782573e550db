package io.muster.failover.simulation.leaderboard;

import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Leaderboard;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.world.debt.Debts;
import io.muster.world.leaderboard.ClosedSeason;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.leaderboard.ScorePage;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Change;
import io.muster.world.store.Write;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The game of the accounts scores on a leaderboard whose seasons end each minute, and when an operator closes them. */
public final class LeaderboardFeature implements SimulatedFeature
{
    static final String BOARD = "points";

    private static final long SETTLE_MAX_MS = 30_000;
    private static final int SCORE_PER_MILLE = 100;
    /** The closings of an operator, which stay below the number of seasons that the store keeps. */
    private static final int CLOSINGS_MAX = 8;

    int lostScores;

    private final ScoreOnce scoreOnce = new ScoreOnce();
    /** The accounts that have the highest balance of trophies until the last fault, so their rewards are parked. */
    private final Set<Long> fullAccounts = new TreeSet<>();
    private final StoreFeature store;

    private SimulatedWorld world;
    private SeededRandom random;
    private int closings;
    private boolean isScoring;

    public LeaderboardFeature(final StoreFeature store)
    {
        this.store = store;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of(ScoreOnce.NAME, SeasonClosedOnce.NAME);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        store.addToGame(Leaderboard.sum(BOARD).withSeasons("* * * * *", "Europe/Berlin")
            .withRewards("1-" + SeasonClosedOnce.REWARDED_RANKS + ":" + SeasonClosedOnce.TROPHY + "=1"), this::score);
    }

    private void score(final Stage stage)
    {
        for (int seat = 0; isScoring && seat < stage.seatsMax(); seat++)
        {
            final Player player = stage.player(seat);
            if (player != null && player.hasAccount() && random.perMille(SCORE_PER_MILLE))
            {
                stage.score(player, BOARD, scoreOnce.next(stage, player.accountId()));
                if (player.accountId() % 3 == 0 && addTrophies(player.accountId(), 1, StoreLimits.BALANCE_MAX))
                {
                    fullAccounts.add(player.accountId());
                }
            }
        }
    }

    private boolean addTrophies(final long accountId, final long number, final long amount)
    {
        return store.rows().write(new Write(accountId, Writers.ofOperator(TextHash.of(BOARD)), number, 0, 0, false,
            List.of(Change.add(SeasonClosedOnce.TROPHY, amount, "full")))).join().isApplied();
    }

    @Override
    public void start()
    {
        isScoring = true;
        closeLater();
    }

    /** The command is lost if its world node is down. */
    private void closeLater()
    {
        world.schedule().schedule(random.between(500 * SimulatedWorld.MS, 6_000 * SimulatedWorld.MS), () ->
        {
            final long key = ++closings;
            if (isScoring && key <= CLOSINGS_MAX)
            {
                close(key);
                closeLater();
            }
        });
    }

    private void close(final long key)
    {
        store.latestWorld().leaderboards().changes().send(key, (buffer, header) ->
            new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(key)
                .board(Keyword.of(BOARD)).accountId(0).change(LeaderboardChange.CLOSE).limit());
    }

    @Override
    public void heal()
    {
        isScoring = false;
    }

    /** Starts again if a season ends meanwhile, since the rewards would then be ahead of the seasons that were read. */
    @Override
    public void settle()
    {
        fullAccounts.forEach((accountId) -> addTrophies(accountId, 2, -StoreLimits.BALANCE_MAX));
        world.await(ScoreOnce.NAME, SETTLE_MAX_MS, this::closeIfParked, "a season with parked scores stays open");
        final int running = read((reader) -> reader.board(BOARD)).season();
        final List<Integer> closed = IntStream.range(1, running).boxed().toList();
        world.await(SeasonClosedOnce.NAME, SETTLE_MAX_MS, () -> read((reader) -> reader.seasons(BOARD)).stream()
            .map(ClosedSeason::season).toList().containsAll(closed), "a closed season is not in the store");
        final Debts debts = new Debts(store.rows(), Profiles.NONE, (warning) -> {});
        world.await(SeasonClosedOnce.NAME, SETTLE_MAX_MS, () -> debts.list(0, 0, 1).join().path("items").isEmpty(),
            "a parked reward is not paid");
        final List<ScorePage> seasons = IntStream.rangeClosed(1, running).mapToObj((it) -> readFrom(it, "")).toList();
        if (read((reader) -> reader.board(BOARD)).season() != running)
        {
            settle();
            return;
        }
        lostScores = scoreOnce.check(seasons, store.bans().accounts());
        SeasonClosedOnce.check(seasons, store.rows());
    }

    /** Returns all entries of a season behind a cursor as one page. */
    private ScorePage readFrom(final int season, final String cursor)
    {
        final ScorePage page = read((reader) -> reader.top(BOARD, season, cursor, LeaderboardLimits.PAGE_ENTRIES_MAX));
        return page.next().isEmpty() ? page : new ScorePage(BOARD, season, page.startsMs(), page.endsMs(), page.total(),
            Stream.concat(page.entries().stream(), readFrom(season, page.next()).entries().stream()).toList(), "");
    }

    /** The ranks have all parked scores only after the end of their season. @return true if no score is parked. */
    private boolean closeIfParked()
    {
        final boolean isParked = read((reader) -> reader.board(BOARD)).parked() > 0;
        if (isParked)
        {
            close(Long.MAX_VALUE);
        }
        return !isParked;
    }

    /** Reads through a world node, and retries until there is a result. */
    <T> T read(final Function<LeaderboardReader, CompletableFuture<T>> call)
    {
        final long endMs = world.nowMs() + SETTLE_MAX_MS;
        while (true)
        {
            final CompletableFuture<T> result = call.apply(store.latestWorld().leaderboards().reader());
            world.await("Convergence", SETTLE_MAX_MS, result::isDone, "a read of a leaderboard has no result");
            if (!result.isCompletedExceptionally())
            {
                return result.join();
            }
            InvariantViolation.check(world.nowMs() < endMs, "Convergence", "a leaderboard cannot be read: " + result);
            world.run(100);
        }
    }
}
