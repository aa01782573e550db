package io.muster.world.asset;

import io.muster.codecs.BooleanType;
import io.muster.codecs.LedgerReadEncoder;
import io.muster.codecs.ReadLedgerDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.store.Document;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the game nodes that follow the ledgers and the read-only documents of seated players. A read that fails gets
 * no reply.
 */
public record LedgerReads(Store store, Outbox outbox)
{
    private static final int PAGE_ENTRIES = LedgerReadEncoder.EntriesEncoder.countMaxValue();

    private record PageRequest(int nodeId, long id, long owner, long afterEntry, long afterVersion)
    {
    }

    /**
     * Most requests find one new entry or none, so the last entry is read first. The read of the documents has the
     * number of that entry, so a request that finds nothing is one operation of the store in both cases.
     */
    public void on(final ReadLedgerDecoder packet)
    {
        final PageRequest request = new PageRequest(packet.nodeId(), packet.requestId(), packet.owner(),
            Math.max(0, packet.afterEntry()), packet.afterVersion());
        final Set<Long> collections = new TreeSet<>();
        packet.collections().forEach((it) -> collections.add(it.collection()));
        if (collections.isEmpty())
        {
            store.ledger(request.owner, Long.MAX_VALUE, 1).thenAccept((newest) ->
                readPage(request, newest.isEmpty() ? 0 : newest.get(0).entry(), newest, List.of()));
            return;
        }
        store.read(request.owner, 0, collections, Set.of()).thenAccept((state) ->
        {
            if (state.code() == RefusalCode.NONE || state.code() == RefusalCode.OWNER_DELETED)
            {
                readPage(request, state.entry(), List.of(), state.documents());
            }
        });
    }

    /** @param newest the last entries of the ledger that have been read. */
    private void readPage(
        final PageRequest request, final long last, final List<LedgerEntry> newest, final List<Document> documents)
    {
        final int count = (int)Math.max(0, Math.min(PAGE_ENTRIES, last - request.afterEntry));
        final CompletableFuture<List<LedgerEntry>> page = count > newest.size() ?
            store.ledger(request.owner, request.afterEntry + count + 1, count) :
            CompletableFuture.completedFuture(newest.subList(0, count));
        page.thenAccept((entries) -> reply(request, last, entries, documents));
    }

    private void reply(
        final PageRequest request, final long last, final List<LedgerEntry> newestFirst,
        final List<Document> documents)
    {
        outbox.send(request.nodeId, (buffer, header) ->
        {
            final LedgerReadEncoder reply =
                new LedgerReadEncoder().wrapAndApplyHeader(buffer, 0, header).requestId(request.id).lastEntry(last);
            final LedgerReadEncoder.EntriesEncoder entries = reply.entriesCount(newestFirst.size());
            for (int i = newestFirst.size() - 1; i >= 0; i--)
            {
                final LedgerEntry it = newestFirst.get(i);
                entries.next().entry(it.entry()).instanceId(it.instanceId()).delta(it.delta()).balance(it.balance())
                    .asset(it.asset()).reason(it.reason());
            }
            final LedgerReadEncoder.DocumentsEncoder listed = reply.documentsCount(documents.size());
            for (final Document it : documents)
            {
                final boolean isNew = it.version() > request.afterVersion;
                listed.next().collection(it.collection()).version(it.version())
                    .hasContents(isNew ? BooleanType.TRUE : BooleanType.FALSE).name(it.name())
                    .putContents(it.contents(), 0, isNew ? it.contents().length : 0);
            }
            return reply.limit();
        });
    }
}
