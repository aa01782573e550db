package io.muster.world.leaderboard;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Finds accounts in closed seasons. The store has a season only in the order of its ranks. So the first search reads
 * the whole season, and its accounts then stay in memory. A closed season never changes. Any thread may search.
 */
final class ClosedRanks
{
    /** Accounts of all seasons in memory, with 8 bytes each. Beyond it the least recently used season is forgotten. */
    private static final int ACCOUNTS_MAX = 2 << 20;
    /** The memory of a season besides its accounts, counted in accounts. */
    private static final int SEASON_WEIGHT = 32;

    private final Map<StoredSeason, CompletableFuture<long[]>> seasons = new LinkedHashMap<>(16, 0.75f, true);
    private final SeasonArchive archive;
    private CompletableFuture<?> lastRead = CompletableFuture.completedFuture(null);
    private long weight;

    private record StoredSeason(long archiveId, ClosedSeason closed)
    {
    }

    ClosedRanks(final SeasonArchive archive)
    {
        this.archive = archive;
    }

    /** Returns the ranks of those accounts that have an entry, in ascending order. */
    CompletableFuture<int[]> ranksOf(final long archiveId, final ClosedSeason closed, final List<Long> accountIds)
    {
        final long[] wanted = accountIds.stream().mapToLong(Long::longValue).sorted().toArray();
        return accountsOf(new StoredSeason(archiveId, closed)).thenApply((accounts) ->
            IntStream.rangeClosed(1, accounts.length)
                .filter((rank) -> Arrays.binarySearch(wanted, accounts[rank - 1]) >= 0).limit(wanted.length).toArray());
    }

    /** Reads one season at a time, so that players cannot fill the memory with reads that are under way. */
    private synchronized CompletableFuture<long[]> accountsOf(final StoredSeason season)
    {
        final CompletableFuture<long[]> known = seasons.get(season);
        if (known != null && !known.isCompletedExceptionally())
        {
            return known;
        }

        final CompletableFuture<long[]> read =
            lastRead.thenCompose((ignored) -> archive.accounts(season.archiveId, season.closed));
        lastRead = read.handle((accounts, error) -> null);
        seasons.put(season, read);
        weight += known == null ? SEASON_WEIGHT + season.closed.total() : 0;
        read.thenRun(this::trim);
        return read;
    }

    private synchronized void trim()
    {
        final Iterator<Map.Entry<StoredSeason, CompletableFuture<long[]>>> oldest = seasons.entrySet().iterator();
        while (weight > ACCOUNTS_MAX && seasons.size() > 1 && oldest.hasNext())
        {
            final Map.Entry<StoredSeason, CompletableFuture<long[]>> season = oldest.next();
            if (season.getValue().isDone())
            {
                weight -= SEASON_WEIGHT + season.getKey().closed.total();
                oldest.remove();
            }
        }
    }
}
