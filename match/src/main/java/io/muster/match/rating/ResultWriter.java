package io.muster.match.rating;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.match.link.StoreRequests;
import io.muster.match.rating.MatchResult.RankedPlayer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Applies one result to the documents of its accounts. Every match node does this for every result, at any time.
 * <p>
 * A round reads all documents, and replaces those that do not include the result yet, if their versions are unchanged.
 * So a result changes a document once, whichever node is first. Unless the store has stored all writes of this round,
 * the next round reads what has happened.
 */
final class ResultWriter
{
    /** Rounds of one result. Beyond them something else keeps changing the documents, and the result is given up. */
    private static final int ROUNDS_MAX = 16;

    private final Map<Long, StoredRating> documents = new LinkedHashMap<>();
    /** Accounts whose write the store has refused for good. */
    private final Set<Long> refused = new HashSet<>();
    private final MatchResult result;
    private final RatingBook book;
    private final StoreRequests store;
    private final Consumer<ResultWriter> onDone;
    private Map<RankedPlayer, Rating> firstRatings;
    private int round;
    private int repliesDue;
    private boolean isUncertain;

    private record StoredRating(RatingDocument document, long version, boolean isDeleted)
    {
    }

    ResultWriter(
        final MatchResult result, final RatingBook book, final StoreRequests store, final Consumer<ResultWriter> onDone)
    {
        this.result = result;
        this.book = book;
        this.store = store;
        this.onDone = onDone;
    }

    void beginRound()
    {
        final long[] accountIds = result.players.stream().filter((player) -> !player.isVisitor())
            .mapToLong(RankedPlayer::accountId).distinct().toArray();
        repliesDue = accountIds.length;
        for (final long accountId : accountIds)
        {
            store.read(accountId, result.queue, Integer.MAX_VALUE, (code, version, contents) -> onRead(
                accountId, new StoredRating(RatingDocument.of(contents), version, code == RefusalCode.OWNER_DELETED)));
        }
    }

    private void onRead(final long accountId, final StoredRating stored)
    {
        documents.put(accountId, stored);
        if (--repliesDue == 0)
        {
            writeAll();
        }
    }

    private void writeAll()
    {
        final Map<Long, Rating> before = new HashMap<>();
        documents.forEach((accountId, stored) -> before.put(accountId, stored.document.ratingBefore(result.id)));
        final Map<RankedPlayer, Rating> after = book.rate(result, before);
        firstRatings = firstRatings == null ? after : firstRatings;

        // Before feature level 5 an account that was filled in again has two rows. Its last one counts.
        final Map<Long, Rating> changed = new LinkedHashMap<>();
        after.forEach((player, rating) -> changed.put(player.accountId(), rating));
        changed.keySet().removeIf((accountId) -> !lacksResult(accountId));
        isUncertain = false;
        repliesDue = changed.size();
        if (changed.isEmpty() || round == ROUNDS_MAX)
        {
            refused.addAll(changed.keySet());
            finish();
            return;
        }
        changed.forEach(this::write);
    }

    private boolean lacksResult(final long accountId)
    {
        final StoredRating stored = documents.get(accountId);
        return stored != null && !stored.isDeleted && !stored.document.includes(result.id) &&
            !refused.contains(accountId);
    }

    private void write(final long accountId, final Rating rating)
    {
        final StoredRating stored = documents.get(accountId);
        final RatingDocument next = stored.document.after(result.id, rating);
        store.write(accountId, result.queue, result.id * ROUNDS_MAX + round, stored.version, next.bytes(),
            (outcome, code) -> onWritten(accountId, next, outcome, code));
    }

    /** Another node may have used the id of the write, so DUPLICATE and WRITE_DIVERGED prove nothing. */
    private void onWritten(
        final long accountId, final RatingDocument next, final WriteResult outcome, final RefusalCode code)
    {
        if (outcome == WriteResult.STORED)
        {
            documents.put(accountId, new StoredRating(next, StoreLimits.ANY_VERSION, false));
        }
        else if (outcome == WriteResult.REFUSED && code != RefusalCode.WRITE_DIVERGED &&
            code != RefusalCode.OWNER_DELETED)
        {
            refused.add(accountId);
        }
        else
        {
            isUncertain = true;
        }

        if (--repliesDue > 0)
        {
            return;
        }
        if (isUncertain)
        {
            round++;
            beginRound();
        }
        else
        {
            finish();
        }
    }

    private void finish()
    {
        book.onStored(result, firstRatings);
        onDone.accept(this);
    }

    long queue()
    {
        return result.queue;
    }

    /** Passes the present rating of each account to a visitor. */
    void visitRatings(final BiConsumer<Long, Rating> visitor)
    {
        documents.forEach((accountId, stored) -> visitor.accept(accountId, stored.document.rating()));
    }

    /** Returns the number of accounts whose ratings do not include the result. */
    int refusals()
    {
        return refused.size();
    }
}
