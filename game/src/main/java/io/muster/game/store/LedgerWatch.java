package io.muster.game.store;

import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.game.BalanceChange;
import io.muster.game.DocumentChange;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The place of one seat in the ledger of its account. It merges the changes from outside with the outcomes of the
 * instance's own writes, in the order of the ledger.
 * <p>
 * Both carry balances, and they reach this node in different replies. Without a common order, an older balance could
 * overwrite a newer one in the game. So an outcome waits for the entries before it, and an entry waits for the outcome
 * of a write in flight, which may precede it.
 */
final class LedgerWatch
{
    /** Own entries after which the instance gets the place. A standby that takes over reads from that place. */
    private static final int UNSENT_ENTRIES_MAX = 32;

    final Holding holding;
    final DocumentWatch documents;

    /** True if the ledger may have entries whose numbers are unknown, or if a document may have changed. */
    boolean isStale;

    /** The time of the last request, or of its reply. */
    long sinceNs;
    long requestId;
    int attempts;

    private final Queue<WaitingOutcome> outcomes = new ArrayDeque<>(0);

    /** The instance has all up to this entry. */
    private long entry = Holding.UNWATCHED;
    private long sentEntry;

    /** The highest entry that is known to exist: now, and at the time of the last request. */
    private long knownEntry;
    private long knownAtRequest;
    private boolean awaitsOutcome;

    private record WaitingOutcome(long lastEntry, int newEntries, StoreReply reply)
    {
    }

    LedgerWatch(final Holding holding)
    {
        this.holding = holding;
        documents = new DocumentWatch(holding.readOnly);
    }

    void start(final long loadedEntry)
    {
        entry = loadedEntry;
        sentEntry = loadedEntry;
    }

    boolean isStarted()
    {
        return entry != Holding.UNWATCHED;
    }

    /** True if a read would bring the instance further. */
    boolean isBehind()
    {
        return isStale || knownEntry > entry && !awaitsOutcome;
    }

    /** @param lastEntry 0 if it is unknown. */
    void onReport(final long lastEntry)
    {
        isStale |= lastEntry == 0 || !documents.isEmpty();
        knownEntry = Math.max(knownEntry, lastEntry);
    }

    void onOutcome(final long lastEntry, final int newEntries, final StoreReply reply)
    {
        awaitsOutcome = false;
        knownEntry = Math.max(knownEntry, lastEntry);
        outcomes.add(new WaitingOutcome(lastEntry, newEntries, reply));
        sendOutcomes();
    }

    /** Begins a request. @return the entry after which to read. */
    long onRequest()
    {
        isStale = false;
        knownAtRequest = Math.max(knownEntry, entry);
        return entry;
    }

    /** @param isWriting true if a write of the instance to this account may be stored, and has no result yet. */
    void on(final LedgerReadDecoder page, final boolean isWriting)
    {
        awaitsOutcome = false;
        if (page.lastEntry() < knownAtRequest)
        {
            // The account was erased, or the store was restored. The awaited entries will never come.
            entry = Math.min(entry, page.lastEntry());
            knownEntry = page.lastEntry();
            send(null);
            flush();
        }
        knownEntry = Math.max(knownEntry, page.lastEntry());
        for (final LedgerReadDecoder.EntriesDecoder it : page.entries())
        {
            final BalanceChange change = new BalanceChange(it.asset(), it.delta(), it.balance(), it.reason());
            awaitsOutcome |= it.entry() > entry && isWriting && outcomes.isEmpty();
            if (it.entry() > entry && !awaitsOutcome)
            {
                entry = it.entry();
                if (it.instanceId() != holding.instanceId)
                {
                    send(change);
                }
                sendOutcomes();
            }
        }
        final List<DocumentChange> changes = documents.on(page.documents());
        isStale |= documents.needsAllContents();
        if (!changes.isEmpty())
        {
            holding.client.replies.add(new StoreReply(holding, RefusalCode.NONE, null, null).with(changes));
        }
    }

    private void sendOutcomes()
    {
        while (!outcomes.isEmpty() && outcomes.peek().lastEntry - outcomes.peek().newEntries <= entry)
        {
            entry = Math.max(entry, outcomes.peek().lastEntry);
            holding.client.replies.add(outcomes.remove().reply);
        }
        if (entry - sentEntry >= UNSENT_ENTRIES_MAX)
        {
            send(null);
        }
    }

    private void send(final BalanceChange change)
    {
        sentEntry = entry;
        holding.client.replies.add(new StoreReply(holding, RefusalCode.NONE, null, null).at(entry, change));
    }

    /** Sends the waiting outcomes without the entries before them. */
    void flush()
    {
        outcomes.forEach((it) -> holding.client.replies.add(it.reply));
        outcomes.clear();
    }
}
