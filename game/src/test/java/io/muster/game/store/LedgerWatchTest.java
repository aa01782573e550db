package io.muster.game.store;

import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.LedgerReadEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.game.WriteOutcome;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class LedgerWatchTest
{
    private static final long OWN = 5;
    private static final long OUTSIDE = 0;

    private final StoreClient client = new StoreClient(new StoreChannel(), 0);
    private final Holding holding = new Holding(client, OWN, 7, 100);
    private final LedgerWatch watch = new LedgerWatch(holding);

    @BeforeEach
    void load()
    {
        watch.start(10);
    }

    @Test
    void shouldNeedNoReadForOwnWritesAndOldReports()
    {
        outcome(12, 2);
        watch.onReport(10);

        assertEquals(List.of("outcome 12"), sent());
        assertFalse(watch.isBehind());
    }

    @Test
    void shouldHoldAnOutcomeUntilTheChangesBeforeItAreRead()
    {
        outcome(12, 1);
        assertEquals(List.of(), sent());

        read(13, false, OUTSIDE, OWN, OUTSIDE);

        assertEquals(List.of("change 11", "outcome 12", "change 13"), sent());
    }

    @Test
    void shouldHoldAChangeUntilARefusedWriteHasItsOlderBalance()
    {
        read(11, true, OUTSIDE);
        assertFalse(watch.isBehind());

        outcome(10, 0);
        assertTrue(watch.isBehind());
        read(11, false, OUTSIDE);

        assertEquals(List.of("outcome 10", "change 11"), sent());
    }

    @Test
    void shouldNotHoldAnOutcomeForALedgerThatIsErased()
    {
        outcome(12, 1);

        read(0, false);

        assertEquals(List.of("place 0", "outcome 12"), sent());
        assertFalse(watch.isBehind());
    }

    private void outcome(final long lastEntry, final int newEntries)
    {
        watch.onOutcome(lastEntry, newEntries, new StoreReply(holding, RefusalCode.NONE, null,
            new WriteOutcome(lastEntry, holding.owner, WriteOutcome.Cause.NONE, 0, Map.of())));
    }

    private void read(final long lastEntry, final boolean isWriting, final long... instanceIds)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final LedgerReadEncoder.EntriesEncoder entries = new LedgerReadEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).lastEntry(lastEntry)
            .entriesCount(instanceIds.length);
        long entry = watch.onRequest();
        for (final long instanceId : instanceIds)
        {
            entries.next().entry(++entry).instanceId(instanceId).delta(1).asset("coins").reason("");
        }
        watch.on(new LedgerReadDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()), isWriting);
    }

    private List<String> sent()
    {
        return client.replies.stream().map((it) -> it.outcome != null ? "outcome " + it.outcome.number() :
            (it.change() == null ? "place " : "change ") + it.entry()).toList();
    }
}
