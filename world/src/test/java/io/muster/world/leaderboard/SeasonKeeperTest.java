package io.muster.world.leaderboard;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FindScoresDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardDeletedDecoder;
import io.muster.codecs.LeaderboardDeletedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReleaseSeasonDecoder;
import io.muster.codecs.ScoresFoundEncoder;
import io.muster.codecs.SeasonClosedDecoder;
import io.muster.codecs.SeasonClosedEncoder;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.debt.Debts;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.profile.BannedProfiles;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Change;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.RepeatedWrites;
import io.muster.world.store.Write;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test is the master. Its closed season has the accounts from 1 on in that order, with falling values. */
class SeasonKeeperTest implements WorldBackend
{
    private static final long SEASON_ID = 9;
    private static final long ARCHIVE_ID = 1_000;

    private final MemoryStore store = new MemoryStore(() -> 1, this::execute, 1);
    private final SeasonArchive archive = new SeasonArchive(store);
    private final Outbox outbox = new Outbox(() -> {});
    private final List<String> warnings = new ArrayList<>();
    private final Debts debts = new Debts(store, Profiles.NONE, warnings::add);
    private final Set<Long> banned = new HashSet<>();
    private final SeasonKeeper keeper = new SeasonKeeper(store, outbox, debts, new BannedProfiles(banned),
        (seasonKey, board, season, entry) -> CompletableFuture.completedFuture(null));
    private final List<Long> released = new ArrayList<>();
    private int total;

    /** The store is away for the one operation that counts this number down to 0. */
    private int untilOutage;
    private long topValue = 500;
    /** The store loses its first reply after the query for the entries behind this rank. */
    private long failingRank = -1;

    @Test
    void shouldStoreASeasonOfSeveralPagesAndRewardOnceThoughAnAttemptFails()
    {
        failingRank = SeasonArchive.BLOCK_ENTRIES;
        close(80);
        assertEquals(List.of(), released);
        assertEquals(List.of(), archive.seasons(ARCHIVE_ID).join());

        close(80);
        close(80);

        assertEquals(List.of(SEASON_ID, SEASON_ID), released);
        assertEquals(List.of(new ClosedSeason(1, 10, 20, 80)), archive.seasons(ARCHIVE_ID).join());
        assertEquals(LongStream.rangeClosed(1, 80).boxed().toList(), accountsBehind(0));
        assertEquals(LongStream.rangeClosed(71, 80).boxed().toList(), accountsBehind(70));
        assertEquals(List.of(110L, 10L, 10L, 0L), Stream.of(1, 37, 75, 76).map(this::coinsOf).toList());
    }

    @Test
    void shouldKeepAStoredSeasonThatRestoredMastersCloseWithOtherEntries()
    {
        close(3);
        close(5);

        assertEquals(List.of(SEASON_ID, SEASON_ID), released);
        assertEquals(List.of(1L, 2L, 3L), accountsBehind(0));
        assertEquals(0, coinsOf(4));
    }

    @Test
    void shouldPayNoRewardToAnAccountThatIsBannedBeforeThePayment()
    {
        banned.add(1L);
        close(2);

        assertEquals(List.of(SEASON_ID), released);
        assertEquals(List.of(0L, 10L), List.of(coinsOf(1), coinsOf(2)));
    }

    @Test
    void shouldReleaseASeasonOfRestoredMastersThatHasNoEntryBehindTheStoredPart()
    {
        failingRank = SeasonArchive.BLOCK_ENTRIES;
        close(80);
        topValue += 100;
        close(80);

        assertEquals(List.of(SEASON_ID), released);
    }

    @Test
    void shouldParkRefusedRewardsAndStillCloseTheSeason()
    {
        store.write(new Write(1, 1, 1, 0, 0, false, List.of(Change.add("coins", StoreLimits.BALANCE_MAX, "gift"))));
        store.setRejected(2, true);

        LongStream.rangeClosed(0, RepeatedWrites.REJECTIONS_MAX).forEach((attempt) -> close(3));

        assertEquals(List.of(SEASON_ID), released);
        assertEquals(10, coinsOf(3));
        assertEquals(2, debts.retryAll().join());

        store.write(new Write(1, 1, 2, 0, 0, false, List.of(Change.add("coins", -StoreLimits.BALANCE_MAX, "shop"))));
        store.setRejected(2, false);

        assertEquals(0, debts.retryAll().join());
        assertEquals(List.of(110L, 10L), List.of(coinsOf(1), coinsOf(2)));
    }

    @Test
    void shouldFindRanksInAStoredSeasonOfSeveralPagesAfterAnOutage()
    {
        close(10_000);
        final ClosedSeason closed = archive.seasons(ARCHIVE_ID).join().get(0);
        final ClosedRanks ranks = new ClosedRanks(archive);

        untilOutage = 2;

        assertTrue(ranks.ranksOf(ARCHIVE_ID, closed, List.of(1L)).isCompletedExceptionally());
        assertArrayEquals(new int[]{ 1, 9_217, 10_000 },
            ranks.ranksOf(ARCHIVE_ID, closed, List.of(10_000L, 10_001L, 1L, 9_217L)).join());
    }

    @Test
    void shouldEraseTheSeasonsOfADeletedLeaderboardInARepeat()
    {
        close(3);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new LeaderboardDeletedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).archiveId(ARCHIVE_ID);
        final LeaderboardDeletedDecoder entry =
            new LeaderboardDeletedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        untilOutage = 2;
        assertTrue(keeper.on(entry).isCompletedExceptionally());

        keeper.on(entry).join();
        keeper.on(entry).join();

        assertEquals(RefusalCode.OWNER_DELETED, store.peek(Owners.ofBoard(ARCHIVE_ID, 1)).code());
        assertEquals(RefusalCode.OWNER_DELETED, store.peek(Owners.ofBoard(ARCHIVE_ID, 0)).code());
    }

    private void execute(final Runnable operation)
    {
        store.setAway(--untilOutage == 0);
        operation.run();
    }

    private void close(final int entries)
    {
        total = entries;
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        new SeasonClosedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).recordId(SEASON_ID)
            .archiveId(ARCHIVE_ID).board(Keyword.of("laps")).startsMs(10).endsMs(20).season(1).total(total)
            .rewards("1:coins=100 1-75:coins=10");
        keeper.on(new SeasonClosedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()));
        outbox.queries().flush(this, 41, 0);
        outbox.flush(this);
    }

    private List<Long> accountsBehind(final int rank)
    {
        return archive.entries(ARCHIVE_ID, 1, rank, 100).join().stream().map(ScoreEntry::accountId).toList();
    }

    private long coinsOf(final int accountId)
    {
        return store.peek(accountId).balances().getOrDefault("coins", 0L);
    }

    @Override
    public boolean sendQuery(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
    {
        final FindScoresDecoder query =
            new FindScoresDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        final int afterRank = query.afterSequence() == 0 ? 0 : (int)Math.min(total, topValue - query.afterValue());
        final int lastRank = Math.min(total, afterRank + query.entriesMax());
        final ExpandableArrayBuffer result = new ExpandableArrayBuffer();
        final ScoresFoundEncoder found = new ScoresFoundEncoder()
            .wrapAndApplyHeader(result, 0, new MessageHeaderEncoder()).queryId(queryId).season(1).total(total)
            .hasMore(lastRank < total ? BooleanType.TRUE : BooleanType.FALSE);
        final ScoresFoundEncoder.EntriesEncoder rows = found.entriesCount(lastRank - afterRank);
        for (int rank = afterRank + 1; rank <= lastRank; rank++)
        {
            rows.next().accountId(rank).value(topValue - rank).sequence(rank).rank(rank);
        }
        if (afterRank == failingRank)
        {
            failingRank = -1;
            store.loseNextReply();
        }
        outbox.queries().onQueryResult(ScoresFoundEncoder.TEMPLATE_ID, result, 0, found.limit());
        return true;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return released.add(
            new ReleaseSeasonDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).seasonId());
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}
