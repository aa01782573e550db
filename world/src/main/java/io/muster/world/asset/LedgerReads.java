package io.muster.world.asset;

import io.muster.codecs.LedgerReadEncoder;
import io.muster.codecs.ReadLedgerDecoder;
import io.muster.world.link.Outbox;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.Store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves the game nodes that follow the ledgers of seated players. A read that fails gets no reply. */
public record LedgerReads(Store store, Outbox outbox)
{
    private static final int PAGE_ENTRIES = LedgerReadEncoder.EntriesEncoder.countMaxValue();

    /** Most requests find one new entry or none, so the last entry is read first. */
    public void on(final ReadLedgerDecoder packet)
    {
        final long requestId = packet.requestId();
        final long owner = packet.owner();
        final long after = Math.max(0, packet.afterEntry());
        final int nodeId = packet.nodeId();
        store.ledger(owner, Long.MAX_VALUE, 1).thenAccept((newest) ->
        {
            final long last = newest.isEmpty() ? 0 : newest.get(0).entry();
            final int count = (int)Math.max(0, Math.min(PAGE_ENTRIES, last - after));
            final CompletableFuture<List<LedgerEntry>> page = count > 1 ?
                store.ledger(owner, after + count + 1, count) :
                CompletableFuture.completedFuture(newest.subList(0, count));
            page.thenAccept((entries) -> reply(nodeId, requestId, last, entries));
        });
    }

    private void reply(final int nodeId, final long requestId, final long last, final List<LedgerEntry> newestFirst)
    {
        outbox.send(nodeId, (buffer, header) ->
        {
            final LedgerReadEncoder reply =
                new LedgerReadEncoder().wrapAndApplyHeader(buffer, 0, header).requestId(requestId).lastEntry(last);
            final LedgerReadEncoder.EntriesEncoder entries = reply.entriesCount(newestFirst.size());
            for (int i = newestFirst.size() - 1; i >= 0; i--)
            {
                final LedgerEntry it = newestFirst.get(i);
                entries.next().entry(it.entry()).instanceId(it.instanceId()).delta(it.delta()).balance(it.balance())
                    .asset(it.asset()).reason(it.reason());
            }
            return reply.limit();
        });
    }
}
