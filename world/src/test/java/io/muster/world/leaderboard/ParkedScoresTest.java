package io.muster.world.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ParkedScoresStruckDecoder;
import io.muster.codecs.ParkedScoresStruckEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoreParkedDecoder;
import io.muster.codecs.ScoreParkedEncoder;
import io.muster.codecs.world.Owners;
import io.muster.world.feed.FeedEntry;
import io.muster.world.link.Outbox;
import io.muster.world.store.MemoryStore;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ParkedScoresTest
{
    private static final long ARCHIVE_ID = 1_000;
    private static final long OWNER = Owners.ofBoard(ARCHIVE_ID, 1);
    private static final long ADA = 7;
    private static final long BOB = 8;

    private final ParkedScores parked =
        new ParkedScores(new MemoryStore(() -> 1, Runnable::run, 1), new Outbox(() -> {}));
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private long number;

    @Test
    void shouldExportOnlyTheScoresOfAnAccountThatAreStillParked()
    {
        park(ADA, 10);
        park(BOB, 20);
        park(ADA, 30);

        assertEquals(List.of(10L, 30L), exported(3));
        assertEquals(List.of(30L), exported(2));
        assertEquals(List.of(), exported(0));
    }

    @Test
    void shouldKeepScoresOutOfTheFinalRanksDuringABanAndStillExportThem()
    {
        park(ADA, 10);
        park(BOB, 20);
        sanction(0, BooleanType.TRUE);
        park(ADA, 30);
        assertEquals(List.of(20L), ranked());
        assertEquals(List.of(10L, 30L), exported(3));

        sanction(0, BooleanType.FALSE);
        assertEquals(List.of(10L, 20L, 30L), ranked());
    }

    @Test
    void shouldKeepABanThroughAStrikeAndTheStrikeAfterTheBan()
    {
        park(ADA, 10);
        sanction(0, BooleanType.TRUE);
        sanction(1, BooleanType.FALSE);
        park(ADA, 30);
        assertEquals(List.of(), ranked());

        sanction(0, BooleanType.FALSE);
        assertEquals(List.of(30L), ranked());
        assertEquals(List.of(30L), exported(2));
    }

    private void park(final long accountId, final long value)
    {
        new ScoreParkedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .owner(OWNER).accountId(accountId).value(value).sequence(++number);
        parked.on(new FeedEntry(number, 1, buffer),
            new ScoreParkedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())).join();
    }

    /** @param sequence the last score of Ada to strike, or 0 for a change of her ban. */
    private void sanction(final long sequence, final BooleanType isBanned)
    {
        new ParkedScoresStruckEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .owner(OWNER).accountId(ADA).sequence(sequence).isBanned(isBanned);
        parked.on(new FeedEntry(++number, 1, buffer),
            new ParkedScoresStruckDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())).join();
    }

    private List<Long> ranked()
    {
        final List<Long> values = new ArrayList<>();
        parked.forEach(OWNER, 0, (it) -> values.add(it.value())).join();

        return values;
    }

    private List<Long> exported(final long stillParked)
    {
        final Leaderboard board = new Leaderboard("cup", ScoreOperator.BEST, ScoreOrder.DESCENDING,
            ScoreOrder.ASCENDING, "", "UTC", "", 1, 0, 0, 0, stillParked, ARCHIVE_ID);

        return parked.ofAccount(board, ADA).join().stream().map(ScoreEntry::value).toList();
    }
}
