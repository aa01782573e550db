package io.muster.world.leaderboard;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The closed seasons in the store. The entries of a season are a list of blocks with an owner of its own. A list of the
 * leaderboard names the seasons whose blocks are complete. A future fails with a {@link ReadRefusal}.
 */
record SeasonArchive(Store store)
{
    /** Closed seasons of a leaderboard. Beyond it the oldest season is erased. */
    static final int SEASONS_KEPT_MAX = 100;
    /** Entries of each block but the last. Stored seasons depend on this number. */
    static final int BLOCK_ENTRIES = 36;

    private static final int ENTRY_BYTES = 5 * Long.BYTES + 3 * Integer.BYTES;
    private static final int SEASON_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final Retention SEASONS = new Retention(SEASONS_KEPT_MAX, Retention.FOR_EVER);
    private static final Retention BLOCKS = new Retention(Integer.MAX_VALUE, Retention.FOR_EVER);

    private static ListKey seasonsOf(final long archiveId)
    {
        return new ListKey(Owners.ofBoard(archiveId, 0), "seasons");
    }

    private static ListKey blocksOf(final long archiveId, final int season)
    {
        return new ListKey(Owners.ofBoard(archiveId, season), "ranks");
    }

    /** Returns the complete seasons, the latest first. */
    CompletableFuture<List<ClosedSeason>> seasons(final long archiveId)
    {
        return read(seasonsOf(archiveId), ListRange.before(Long.MAX_VALUE, SEASONS_KEPT_MAX)).thenApply((stored) ->
            stored.stream().map(SeasonArchive::seasonOf)
                .sorted(Comparator.comparingInt(ClosedSeason::season).reversed()).toList());
    }

    private static ClosedSeason seasonOf(final ListEntry stored)
    {
        final ByteBuffer bytes = ByteBuffer.wrap(stored.contents());
        return new ClosedSeason((int)stored.id(), bytes.getLong(), bytes.getLong(), bytes.getInt());
    }

    /** Returns the entries behind a rank. */
    CompletableFuture<List<ScoreEntry>> entries(
        final long archiveId, final int season, final int afterRank, final int entriesMax)
    {
        return read(
            blocksOf(archiveId, season), ListRange.after(afterRank / BLOCK_ENTRIES, entriesMax / BLOCK_ENTRIES + 2))
            .thenApply((blocks) -> entriesOf(blocks).stream().filter((entry) -> entry.rank() > afterRank)
                .limit(entriesMax).toList());
    }

    /** Returns the place up to which a season is stored. */
    CompletableFuture<ScoreCursor> end(final long archiveId, final int season)
    {
        return read(blocksOf(archiveId, season), ListRange.before(Long.MAX_VALUE, 1))
            .thenApply(SeasonArchive::entriesOf).thenApply((entries) ->
                entries.isEmpty() ? ScoreCursor.first(season) :
                    ScoreCursor.after(season, entries.get(entries.size() - 1)));
    }

    static List<ScoreEntry> entriesOf(final List<ListEntry> blocks)
    {
        final List<ScoreEntry> entries = new ArrayList<>();
        for (final ListEntry block : blocks)
        {
            for (final ByteBuffer bytes = ByteBuffer.wrap(block.contents()); bytes.hasRemaining();)
            {
                entries.add(new ScoreEntry(bytes.getInt(), bytes.getLong(), "", bytes.getLong(), bytes.getInt(),
                    bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getLong()));
            }
        }
        return entries;
    }

    /** Appends the next block, unless the store has it. */
    CompletableFuture<Void> addBlock(final long archiveId, final int season, final List<ScoreEntry> entries)
    {
        return append(blocksOf(archiveId, season), BLOCKS, new NewEntry(entries.get(0).rank(), bytesOf(entries)));
    }

    static byte[] bytesOf(final List<ScoreEntry> entries)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(entries.size() * ENTRY_BYTES);
        entries.forEach((it) -> bytes.putInt(it.rank()).putLong(it.accountId()).putLong(it.value())
            .putInt(it.subValue()).putLong(it.timeMs()).putLong(it.instanceId()).putInt(it.tick())
            .putLong(it.sequence()));
        return bytes.array();
    }

    /** Makes a season readable after its last block, and erases the season that is no longer kept. */
    CompletableFuture<Void> complete(final long archiveId, final ClosedSeason closed)
    {
        final byte[] bytes = ByteBuffer.allocate(SEASON_BYTES)
            .putLong(closed.startsMs()).putLong(closed.endsMs()).putInt(closed.total()).array();
        final int dropped = closed.season() - SEASONS_KEPT_MAX;
        return append(seasonsOf(archiveId), SEASONS, new NewEntry(closed.season(), bytes)).thenCompose((ignored) ->
            dropped < 1 ? CompletableFuture.completedFuture(null) : store.erase(Owners.ofBoard(archiveId, dropped)));
    }

    /**
     * Erases all seasons of a deleted leaderboard, and the parked scores of the season that ran. The list of the
     * seasons goes last, so that a repeat finds those that remain.
     */
    CompletableFuture<Void> erase(final long archiveId)
    {
        return seasons(archiveId)
            .thenCompose((seasons) -> CompletableFuture.allOf(Stream.concat(
                seasons.stream().map(ClosedSeason::season),
                Stream.of(seasons.isEmpty() ? 1 : seasons.get(0).season() + 1))
                .map((season) -> store.erase(Owners.ofBoard(archiveId, season))).toArray(CompletableFuture<?>[]::new)))
            .thenCompose((ignored) -> store.erase(seasonsOf(archiveId).owner()))
            .exceptionallyCompose((error) -> ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.OWNER_DELETED ?
            CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(error));
    }

    /** Returns the accounts of a complete season in the order of their ranks. This reads the whole season. */
    CompletableFuture<long[]> accounts(final long archiveId, final ClosedSeason closed)
    {
        final LongStream.Builder accounts = LongStream.builder();
        return scan(blocksOf(archiveId, closed.season()), 0,
            (blocks) -> entriesOf(blocks).forEach((entry) -> accounts.add(entry.accountId())))
            .thenApply((ignored) -> accounts.build().toArray());
    }

    /** Passes all entries of a list above a number to a consumer, page by page. */
    CompletableFuture<Void> scan(final ListKey list, final long after, final Consumer<List<ListEntry>> pages)
    {
        final AtomicLong last = new AtomicLong(after);
        return AsyncLoop.run(() -> read(list, ListRange.after(last.get(), ListRange.ENTRIES_MAX)).thenApply((page) ->
        {
            pages.accept(page);
            last.addAndGet(page.size());
            return page.size() == ListRange.ENTRIES_MAX;
        }));
    }

    private CompletableFuture<List<ListEntry>> read(final ListKey list, final ListRange range)
    {
        return store.page(list, range).thenApply((page) ->
        {
            require(page.code());
            return page.entries();
        });
    }

    private CompletableFuture<Void> append(final ListKey list, final Retention retention, final NewEntry entry)
    {
        return store.append(list, retention, List.of(entry)).thenAccept((outcome) -> require(outcome.code()));
    }

    private static void require(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            throw new ReadRefusal(code);
        }
    }
}
