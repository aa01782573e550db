package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardDeletedDecoder;
import io.muster.codecs.ReleaseSeasonEncoder;
import io.muster.codecs.ScheduleSeasonEncoder;
import io.muster.codecs.SeasonClosedDecoder;
import io.muster.codecs.SeasonUnscheduledDecoder;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.codecs.leaderboard.SeasonSchedule;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.world.debt.Debts;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Does the steps of a season that the master asks for. The master repeats a request until the step is done, so a failed
 * attempt just ends. Two nodes may store the same season at once: its ranks are final, and each write counts once.
 */
public final class SeasonKeeper
{
    private final Set<Long> running = ConcurrentHashMap.newKeySet();
    private final RankQueries ranks;
    private final SeasonArchive archive;
    private final ParkedScores parked;
    private final Debts debts;
    private final Outbox outbox;
    private final Profiles profiles;
    private final RankListener listener;

    /** @param merged null if the master has all scores. */
    private record ClosingSeason(
        long seasonId, long archiveId, long board, ClosedSeason closed, SeasonRewards rewards, MergedSeason merged)
    {
        ClosingSeason with(final MergedSeason all)
        {
            return new ClosingSeason(seasonId, archiveId, board,
                new ClosedSeason(closed.season(), closed.startsMs(), closed.endsMs(), all.total()), rewards, all);
        }

        /** Returns a place behind which nothing is left to store. */
        CompletableFuture<ScoreCursor> end()
        {
            return CompletableFuture.completedFuture(new ScoreCursor(closed.season(), closed.total(), 0, 0, 0));
        }
    }

    /** Receives each final rank at least once. The future fails if the rank must be passed again. */
    @FunctionalInterface
    public interface RankListener
    {
        CompletableFuture<Void> onRanked(long seasonKey, long board, int season, ScoreEntry entry);
    }

    public SeasonKeeper(
        final Store store, final Outbox outbox, final Debts debts, final Profiles profiles, final RankListener listener)
    {
        this.listener = listener;
        ranks = new RankQueries(outbox.queries(), false);
        archive = new SeasonArchive(store);
        parked = new ParkedScores(store, outbox);
        this.outbox = outbox;
        this.debts = debts;
        this.profiles = profiles;
    }

    public ParkedScores parked()
    {
        return parked;
    }

    /** Applies an entry of the feed. The future fails if the entry must be repeated. */
    public CompletableFuture<Void> on(final LeaderboardDeletedDecoder entry)
    {
        return archive.erase(entry.archiveId());
    }

    public void on(final SeasonUnscheduledDecoder event)
    {
        final long seasonId = event.seasonId();
        final int revision = event.revision();
        try
        {
            final long endsMs = SeasonSchedule.of(event.schedule(), event.zone()).nextAfter(event.afterMs());
            outbox.command((buffer, header) -> new ScheduleSeasonEncoder().wrapAndApplyHeader(buffer, 0, header)
                .seasonId(seasonId).endsMs(endsMs).revision(revision).limit());
        }
        catch (final IllegalArgumentException ignore)
        {
            // The JVM of another node has accepted a zone that this JVM lacks. The season shows that it has no end.
        }
    }

    public void on(final SeasonClosedDecoder event)
    {
        final ClosingSeason season = new ClosingSeason(event.recordId(), event.archiveId(), event.board(),
            new ClosedSeason(event.season(), event.startsMs(), event.endsMs(), event.total()),
            SeasonRewards.of(event.rewards()), null);
        if (running.add(season.seasonId))
        {
            (event.parked() > event.restored() ?
                withParked(season, event.restored()) : CompletableFuture.completedFuture(season))
                .thenCompose(this::store).thenRun(() -> release(season.seasonId))
                .whenComplete((ignored, failure) -> running.remove(season.seasonId));
        }
    }

    private CompletableFuture<ClosingSeason> withParked(final ClosingSeason season, final long restored)
    {
        return ranks.boards(season.board, 0)
            .thenCompose((boards) -> new MergedSeason(ranks, boards.get(0), season.closed).load(parked, restored))
            .thenApply(season::with);
    }

    private CompletableFuture<Void> store(final ClosingSeason season)
    {
        final AtomicReference<ScoreCursor> stored = new AtomicReference<>();
        return AsyncLoop.run(() -> (stored.get() == null ? storedPartOf(season) : storeBlock(season, stored.get()))
            .thenApply((cursor) ->
            {
                stored.set(cursor);
                return cursor.rank() < season.closed.total();
            })).thenCompose((ignored) -> archive.complete(season.archiveId, season.closed));
    }

    /** Masters that were restored may close a season again, with other entries. A stored season stays as it is. */
    private CompletableFuture<ScoreCursor> storedPartOf(final ClosingSeason season)
    {
        final int number = season.closed.season();
        return archive.seasons(season.archiveId).thenCompose((complete) ->
            complete.stream().anyMatch((it) -> it.season() == number) ?
                season.end() : archive.end(season.archiveId, number));
    }

    /**
     * The rewards come first, because a later attempt continues behind the last stored block. Masters that were
     * restored may have no entry behind that block.
     */
    private CompletableFuture<ScoreCursor> storeBlock(final ClosingSeason season, final ScoreCursor cursor)
    {
        final CompletableFuture<List<ScoreEntry>> block = season.merged != null ?
            season.merged.blockAfter(cursor.rank()) :
            ranks.scores(season.board, RankQueries.ScoreSelection.TOP, cursor, SeasonArchive.BLOCK_ENTRIES)
                .thenApply(ScorePage::entries);
        return block
            .thenCompose((entries) -> entries.isEmpty() ? season.end() : rewardAll(season, entries)
                .thenCompose((ignored) -> archive.addBlock(season.archiveId, cursor.season(), entries))
                .thenApply((ignored) -> ScoreCursor.after(cursor.season(), entries.get(entries.size() - 1))));
    }

    /** A banned or deleted account still has a rank if the master did not know of that at the end of the season. */
    private CompletableFuture<Void> rewardAll(final ClosingSeason season, final List<ScoreEntry> entries)
    {
        final int number = season.closed.season();
        return profiles.byIds(entries.stream().map(ScoreEntry::accountId).toList()).thenCompose((found) ->
            CompletableFuture.allOf(entries.stream()
                .filter((it) -> found.containsKey(it.accountId()) && !found.get(it.accountId()).isBanned())
                .map((it) -> reward(season, it).thenCompose((paid) ->
                    listener.onRanked(Owners.ofBoard(season.archiveId, number), season.board, number, it)))
                .toArray(CompletableFuture<?>[]::new)));
    }

    /** A season is a writer with one write for each account. */
    private CompletableFuture<Void> reward(final ClosingSeason season, final ScoreEntry entry)
    {
        final String reason = Keyword.text(season.board) + " season " + season.closed.season() + " #" + entry.rank();
        final Map<String, Long> grants = season.rewards.ofRank(entry.rank());
        final long writer = Writers.ofOperator(Owners.ofBoard(season.archiveId, season.closed.season()));
        return grants.isEmpty() ? CompletableFuture.completedFuture(null) :
            debts.pay(entry.accountId(), writer, grants, reason);
    }

    private void release(final long seasonId)
    {
        outbox.command((buffer, header) ->
            new ReleaseSeasonEncoder().wrapAndApplyHeader(buffer, 0, header).seasonId(seasonId).limit());
    }
}
