package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardDeletedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReleaseSeasonEncoder;
import io.muster.codecs.ScheduleSeasonEncoder;
import io.muster.codecs.SeasonClosedDecoder;
import io.muster.codecs.SeasonUnscheduledDecoder;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.codecs.leaderboard.SeasonSchedule;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.RepeatedWrites;
import io.muster.world.store.Store;
import io.muster.world.store.Write;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Does the steps of a season that the master asks for. The master repeats a request until the step is done, so a failed
 * attempt just ends. Two nodes may store the same season at once: its ranks are final, and each write counts once.
 */
public final class SeasonKeeper
{
    private final Set<Long> running = ConcurrentHashMap.newKeySet();
    private final RankQueries ranks;
    private final SeasonArchive archive;
    private final RepeatedWrites writes;
    private final Outbox outbox;
    private final Consumer<String> warnings;

    private record ClosingSeason(long seasonId, long archiveId, long board, ClosedSeason closed, SeasonRewards rewards)
    {
        /** Returns a place behind which nothing is left to store. */
        CompletableFuture<ScoreCursor> end()
        {
            return CompletableFuture.completedFuture(new ScoreCursor(closed.season(), closed.total(), 0, 0, 0));
        }
    }

    public SeasonKeeper(final Store store, final Outbox outbox, final Consumer<String> warnings)
    {
        ranks = new RankQueries(outbox.queries());
        archive = new SeasonArchive(store);
        writes = new RepeatedWrites(store);
        this.outbox = outbox;
        this.warnings = warnings;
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
            SeasonRewards.of(event.rewards()));
        if (running.add(season.seasonId))
        {
            continueWith(season, storedPartOf(season));
        }
    }

    /** Masters that were restored may close a season again, with other entries. A stored season stays as it is. */
    private CompletableFuture<ScoreCursor> storedPartOf(final ClosingSeason season)
    {
        final int number = season.closed.season();
        return archive.seasons(season.archiveId).thenCompose((complete) ->
            complete.stream().anyMatch((it) -> it.season() == number) ?
                season.end() : archive.end(season.archiveId, number));
    }

    /** Each block starts the next one, since a chain of futures over all blocks would overflow the stack. */
    private void continueWith(final ClosingSeason season, final CompletableFuture<ScoreCursor> stored)
    {
        stored.whenComplete((cursor, error) ->
        {
            if (error != null)
            {
                running.remove(season.seasonId);
            }
            else if (cursor.rank() < season.closed.total())
            {
                continueWith(season, storeBlock(season, cursor));
            }
            else
            {
                archive.complete(season.archiveId, season.closed).thenRun(() -> release(season.seasonId))
                    .whenComplete((ignored, failure) -> running.remove(season.seasonId));
            }
        });
    }

    /**
     * The rewards come first, because a later attempt continues behind the last stored block. Masters that were
     * restored may have no entry behind that block.
     */
    private CompletableFuture<ScoreCursor> storeBlock(final ClosingSeason season, final ScoreCursor cursor)
    {
        return ranks.scores(season.board, RankQueries.ScoreSelection.TOP, cursor, SeasonArchive.BLOCK_ENTRIES)
            .thenApply(ScorePage::entries).thenCompose((entries) -> entries.isEmpty() ? season.end() : CompletableFuture
                .allOf(entries.stream().map((entry) -> reward(season, entry)).toArray(CompletableFuture<?>[]::new))
                .thenCompose((ignored) -> archive.addBlock(season.archiveId, cursor.season(), entries))
                .thenApply((ignored) -> ScoreCursor.after(cursor.season(), entries.get(entries.size() - 1))));
    }

    /** A season is a writer with one write for each account. A refusal, as for a deleted account, is final. */
    private CompletableFuture<Void> reward(final ClosingSeason season, final ScoreEntry entry)
    {
        final String reason = Keyword.text(season.board) + " season " + season.closed.season() + " #" + entry.rank();
        final List<Change> grants = season.rewards.ofRank(entry.rank()).entrySet().stream()
            .map((it) -> Change.add(it.getKey(), it.getValue(), reason)).toList();
        final long writer = Writers.ofOperator(Owners.ofBoard(season.archiveId, season.closed.season()));
        return grants.isEmpty() ? CompletableFuture.completedFuture(null) :
            writes.write(new Write(entry.accountId(), writer, 1, 0, 0, false, grants)).thenAccept((code) ->
            {
                if (code != RefusalCode.NONE)
                {
                    warnings.accept("the ledger of account " + entry.accountId() + " refuses the reward " +
                        season.rewards.ofRank(entry.rank()) + " for " + reason + " with " + code);
                }
            });
    }

    private void release(final long seasonId)
    {
        outbox.command((buffer, header) ->
            new ReleaseSeasonEncoder().wrapAndApplyHeader(buffer, 0, header).seasonId(seasonId).limit());
    }
}
