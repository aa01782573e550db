package io.muster.world.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ParkedScoresStruckDecoder;
import io.muster.codecs.ParkedScoresWantedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RestoreScoreEncoder;
import io.muster.codecs.ScoreParkedDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.world.feed.FeedEntry;
import io.muster.world.feed.FeedLane;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The scores for which the master has had no room. Each season has a list of them in the store, and a list of the
 * strikes and bans that concern them. Each score has its sequence, so the order of the scores in the list is free.
 */
public final class ParkedScores
{
    private static final Retention RETENTION = new Retention(Integer.MAX_VALUE, Retention.FOR_EVER);
    /** The lanes of a season in the feed: enough to fill an append while the previous append runs. */
    private static final int LANES = 2 * ListEntry.APPENDED_MAX;

    private final Map<Long, ScoreBatch> lastBatches = new HashMap<>();
    private final Store store;
    private final SeasonArchive archive;
    private final Outbox outbox;

    /** The scores of one append, which takes further scores until it is started. */
    private record ScoreBatch(List<NewEntry> scores, AtomicBoolean isStarted, CompletableFuture<Void> stored)
    {
    }

    /** @param struck the last sequence that does not count, by account. */
    private record Sanctions(Map<Long, Long> struck, Map<Long, Boolean> banned)
    {
        boolean isStruck(final ScoreEntry score)
        {
            return score.sequence() <= struck.getOrDefault(score.accountId(), 0L);
        }
    }

    ParkedScores(final Store store, final Outbox outbox)
    {
        this.store = store;
        archive = new SeasonArchive(store);
        this.outbox = outbox;
    }

    public static FeedLane laneOf(final ScoreParkedDecoder score)
    {
        return FeedLane.of(score.owner() + Math.floorMod(TextHash.mix(score.sequence()), LANES));
    }

    private static ListKey scoresOf(final long owner)
    {
        return new ListKey(owner, "parked");
    }

    private static ListKey sanctionsOf(final long owner)
    {
        return new ListKey(owner, "struck");
    }

    /** Applies an entry of the feed. The future fails if the entry must be repeated. */
    public CompletableFuture<Void> on(final FeedEntry entry, final ScoreParkedDecoder score)
    {
        final long owner = score.owner();
        final NewEntry added = new NewEntry(entry.number(), SeasonArchive.bytesOf(List.of(new ScoreEntry(
            0, score.accountId(), "", score.value(), score.subValue(), score.timeMs(), score.instanceId(),
            score.tick(), score.sequence()))));
        lastBatches.values().removeIf((it) -> it.stored.isDone());
        final ScoreBatch last = lastBatches.get(owner);
        if (last != null && tryAdd(last, added))
        {
            return last.stored;
        }

        final List<NewEntry> scores = new ArrayList<>(List.of(added));
        final AtomicBoolean isStarted = new AtomicBoolean();
        final CompletableFuture<Void> stored = (last == null ? CompletableFuture.completedFuture(null) : last.stored)
            .thenCompose((ignored) -> append(scoresOf(owner), start(scores, isStarted)));
        lastBatches.put(owner, new ScoreBatch(scores, isStarted, stored));
        return stored;
    }

    private synchronized boolean tryAdd(final ScoreBatch batch, final NewEntry score)
    {
        return !batch.isStarted.get() && batch.scores.size() < ListEntry.APPENDED_MAX && batch.scores.add(score);
    }

    private synchronized List<NewEntry> start(final List<NewEntry> scores, final AtomicBoolean isStarted)
    {
        isStarted.set(true);
        return scores;
    }

    /** Applies an entry of the feed. The future fails if the entry must be repeated. */
    public CompletableFuture<Void> on(final FeedEntry entry, final ParkedScoresStruckDecoder struck)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES + 1)
            .putLong(struck.accountId()).putLong(struck.sequence()).put((byte)struck.isBannedRaw());
        return append(sanctionsOf(struck.owner()), List.of(new NewEntry(entry.number(), bytes.array())));
    }

    /** The owner is deleted together with its leaderboard. */
    private CompletableFuture<Void> append(final ListKey list, final List<NewEntry> entries)
    {
        return store.append(list, RETENTION, entries).thenAccept((outcome) ->
        {
            if (outcome.code() != RefusalCode.NONE && outcome.code() != RefusalCode.OWNER_DELETED)
            {
                throw new ReadRefusal(RefusalCode.STORE_AWAY);
            }
        });
    }

    /** Sends the next page of scores to the master, which repeats its request after a failure. */
    public void on(final ParkedScoresWantedDecoder event)
    {
        final long seasonId = event.seasonId();
        final long revision = event.revision();
        final long restored = event.restored();
        store.page(scoresOf(event.owner()), ListRange.after(restored, ListRange.ENTRIES_MAX))
            .thenAcceptBoth(sanctions(event.owner()), (page, sanctions) ->
            {
                final List<ScoreEntry> scores = page.entries().isEmpty() && page.code() == RefusalCode.NONE ?
                    List.of(new ScoreEntry(0, 0, "", 0, 0, 0, 0, 0, 0)) : SeasonArchive.entriesOf(page.entries());
                for (int i = 0; i < scores.size(); i++)
                {
                    final ScoreEntry score = scores.get(i);
                    final long number = restored + 1 + i;
                    outbox.command((buffer, header) -> new RestoreScoreEncoder().wrapAndApplyHeader(buffer, 0, header)
                        .seasonId(seasonId).revision(revision).number(number).lastNumber(page.last())
                        .accountId(sanctions.isStruck(score) ? 0 : score.accountId()).value(score.value())
                        .subValue(score.subValue()).sequence(score.sequence()).timeMs(score.timeMs())
                        .instanceId(score.instanceId()).tick(score.tick()).limit());
                }
            });
    }

    /** Passes the scores above a number to a consumer, without those of struck and banned accounts. */
    CompletableFuture<Void> forEach(final long owner, final long restored, final Consumer<ScoreEntry> consumer)
    {
        return sanctions(owner).thenCompose((sanctions) -> archive.scan(scoresOf(owner), restored, (page) ->
            SeasonArchive.entriesOf(page).stream()
                .filter((it) -> !sanctions.isStruck(it) && !sanctions.banned.getOrDefault(it.accountId(), false))
                .forEach(consumer)));
    }

    /**
     * Returns the parked scores of an account in the running season, also during a ban. They are at the end of the
     * list. While the feed has further scores, the result may include a score that is back in the master.
     */
    public CompletableFuture<List<ScoreEntry>> ofAccount(final Leaderboard board, final long accountId)
    {
        final long owner = Owners.ofBoard(board.archiveId(), board.season());
        final List<ScoreEntry> found = new ArrayList<>();

        return board.parked() == 0 ? CompletableFuture.completedFuture(found) :
            store.page(scoresOf(owner), ListRange.NONE)
                .thenCompose((head) -> archive.scan(scoresOf(owner), Math.max(0, head.last() - board.parked()),
                    (page) -> found.addAll(
                        SeasonArchive.entriesOf(page).stream().filter((it) -> it.accountId() == accountId).toList())))
                .thenCombine(sanctions(owner), (ignored, sanctions) ->
                    found.stream().filter((it) -> !sanctions.isStruck(it)).toList());
    }

    private CompletableFuture<Sanctions> sanctions(final long owner)
    {
        final Sanctions sanctions = new Sanctions(new HashMap<>(), new HashMap<>());
        return archive.scan(sanctionsOf(owner), 0, (page) -> page.forEach((entry) ->
        {
            final ByteBuffer bytes = ByteBuffer.wrap(entry.contents());
            final long accountId = bytes.getLong();
            final long sequence = bytes.getLong();
            if (sequence == 0)
            {
                sanctions.banned.put(accountId, bytes.get() == BooleanType.TRUE.value());
            }
            sanctions.struck.merge(accountId, sequence, Math::max);
        })).thenApply((ignored) -> sanctions);
    }
}
