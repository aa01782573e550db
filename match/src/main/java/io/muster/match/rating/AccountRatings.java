package io.muster.match.rating;

import io.muster.codecs.RefusalCode;
import io.muster.match.link.StoreRequests;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The ratings of accounts, which the store keeps. This node has those that it has used lately. They stay right, because
 * every result passes through this node.
 */
public final class AccountRatings
{
    /** Cached ratings. Beyond it the one that was used least recently is dropped. */
    private static final int CACHED_MAX = 65_536;
    /** Reads for tickets that have no reply yet. Beyond it a ticket does not wait for its rating. */
    private static final int LOADS_MAX = 16_384;
    /** Results that are written at the same time. Further ones wait. */
    private static final int WRITERS_MAX = 128;
    /** A second attempt reaches another world node. */
    private static final int LOAD_ATTEMPTS = 2;

    private final Map<QueueAccount, Rating> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<QueueAccount> loading = new HashSet<>();
    private final RatingBook book;
    private final StoreRequests store;
    private final AtomicCounter waiting;
    private final AtomicCounter refused;
    private final AtomicCounter unread;
    private int writers;
    private long missed;
    private long storeId;

    private record QueueAccount(long queue, long accountId)
    {
    }

    public AccountRatings(final RatingBook book, final StoreRequests store, final Counters counters)
    {
        this.book = book;
        this.store = store;
        waiting = counters.counter("results_waiting", "results that wait for the store");
        refused = counters.counter("ratings_refused_total", "new ratings of accounts that the store has refused");
        unread = counters.counter("ratings_unread_total", "tickets of accounts that went on without a stored rating");
    }

    /** Returns the rating of an account, or that of a new player if the store has not replied. */
    public Rating of(final long queue, final long accountId)
    {
        final Rating rating = cached.get(new QueueAccount(queue, accountId));
        if (rating == null)
        {
            unread.incrementRelease();
        }
        return rating == null ? Rating.NEW_PLAYER : rating;
    }

    /** Begins to read a rating that this node does not have. */
    public void load(final long queue, final long accountId)
    {
        final QueueAccount key = new QueueAccount(queue, accountId);
        if (store.isServed() && cached.get(key) == null && loading.size() < LOADS_MAX && loading.add(key))
        {
            store.read(accountId, queue, LOAD_ATTEMPTS, (code, version, contents) -> onLoaded(key, code, contents));
        }
    }

    /** A result that was stored in the meantime has the later rating. */
    private void onLoaded(final QueueAccount key, final RefusalCode code, final byte[] contents)
    {
        loading.remove(key);
        if (code != RefusalCode.STORE_AWAY && !cached.containsKey(key))
        {
            cache(key, RatingDocument.of(contents).rating());
        }
    }

    /** True while a rating is being read, or a result is about to change it. */
    public boolean isExpected(final long queue, final long accountId)
    {
        return store.isServed() &&
            (book.hasWaitingResult(queue, accountId) || loading.contains(new QueueAccount(queue, accountId)));
    }

    /** Begins to store the results that are ready. */
    public int poll()
    {
        if (missed != book.missed())
        {
            missed = book.missed();
            cached.clear();
        }
        waiting.setRelease(book.waiting());

        int work = 0;
        while (writers < WRITERS_MAX)
        {
            final MatchResult result = book.takeResultOfAccounts();
            if (result == null)
            {
                break;
            }
            writers++;
            work++;
            new ResultWriter(result, book, store, this::onDone).beginRound();
        }
        return work;
    }

    private void onDone(final ResultWriter writer)
    {
        writers--;
        refused.getAndAddRelease(writer.refusals());
        writer.visitRatings((accountId, rating) -> cache(new QueueAccount(writer.queue(), accountId), rating));
    }

    private void cache(final QueueAccount key, final Rating rating)
    {
        cached.put(key, rating);
        if (cached.size() > CACHED_MAX)
        {
            cached.remove(cached.keySet().iterator().next());
        }
    }

    /** Forgets all ratings if an operator has replaced the store. */
    public void onStore(final long presentStoreId)
    {
        if (storeId != presentStoreId)
        {
            storeId = presentStoreId;
            cached.clear();
        }
    }
}
