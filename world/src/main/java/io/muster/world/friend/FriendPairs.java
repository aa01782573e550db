package io.muster.world.friend;

import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.store.Change;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static io.muster.world.friend.FriendDocument.opposite;

/**
 * Changes the relation of two accounts atomically, although each write has one owner. Any thread may call it.
 * <p>
 * The document of the lower id decides the relation, and the document of the higher id has a copy. A change has three
 * writes, and each expects the version that was read:
 * <ol>
 * <li>The higher document marks its copy as in doubt. A reader then takes the relation from the lower document.</li>
 * <li>The lower document gets the new relation. This write commits the change for both accounts.</li>
 * <li>The higher document gets the new copy, unless a later change of the pair has begun.</li>
 * </ol>
 * So both accounts see the same relation whichever write is the last before a crash, and nothing needs a repair. A
 * stalled node cannot commit late, because every later change of the pair has raised the version of the lower document.
 */
final class FriendPairs
{
    /** After so many conflicts with other nodes a change fails with VERSION_CONFLICT, and its sender repeats it. */
    private static final int ATTEMPTS_MAX = 16;

    /** Only this object uses the number, so no result depends on its value. */
    private final long writer = Writers.ofWorld(ThreadLocalRandom.current().nextLong());
    private final Store store;
    private final FriendLists lists;

    private long lastNumber;

    FriendPairs(final Store store)
    {
        this.store = store;
        lists = new FriendLists(store);
    }

    /** Applies a change. The future fails with a {@link FriendRefusal}. */
    CompletableFuture<Void> apply(final FriendChange change)
    {
        final long highId = Math.max(change.accountId(), change.otherId());
        final long lowId = Math.min(change.accountId(), change.otherId());
        return repeat(ATTEMPTS_MAX, () -> lists.read(highId)
            .thenCompose((high) -> lists.read(lowId).thenCompose((low) -> attempt(change, high, low))));
    }

    private static CompletableFuture<Void> repeat(final int attempts, final Supplier<CompletableFuture<Void>> steps)
    {
        return steps.get().exceptionallyCompose((failure) ->
            attempts > 1 && FriendRefusal.codeOf(failure) == RefusalCode.VERSION_CONFLICT ?
            repeat(attempts - 1, steps) : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> attempt(
        final FriendChange change, final FriendDocument high, final FriendDocument low)
    {
        final boolean isOwnLow = change.accountId() == low.owner;
        final FriendDocument own = isOwnLow ? low : high;
        FriendRefusal.require(!own.isErased, RefusalCode.OWNER_DELETED);
        if (own.hasCall(change.writer(), change.number()))
        {
            return CompletableFuture.completedFuture(null);
        }

        final FriendDocument crowded = high.isRoomInDoubt() ? high : low.isRoomInDoubt() ? low : null;
        if (crowded != null && change.addsRelation())
        {
            return settle(crowded).thenCompose((ignored) -> conflict());
        }

        final FriendRelation ofLow = low.relationTo(high.owner);
        final FriendRelation before = isOwnLow ? ofLow : opposite(ofLow);
        final FriendRelation after = change.apply(before, own, isOwnLow ? high : low);
        final boolean isCopied = !high.doubts.containsKey(low.owner) && high.relationTo(low.owner) == opposite(ofLow);
        return after == before && isCopied && !change.changesBlocks(own) ? CompletableFuture.completedFuture(null) :
            commit(high, low, isOwnLow ? after : opposite(after), change::record);
    }

    /** Resolves one doubt of a document by a change that keeps the relation. */
    private CompletableFuture<Void> settle(final FriendDocument high)
    {
        return lists.read(high.doubts.firstKey())
            .thenCompose((low) -> commit(high, low, low.relationTo(high.owner), (document) -> {}));
    }

    /**
     * Takes the three steps. A block of the higher account is stored last, so that no block ever stands beside a
     * friendship or a request.
     *
     * @param edit makes further changes to each document, in the write that gives it the new relation.
     */
    private CompletableFuture<Void> commit(
        final FriendDocument high,
        final FriendDocument low,
        final FriendRelation ofLow,
        final Consumer<FriendDocument> edit)
    {
        final Long token = high.doubt(low.owner);
        low.relate(high.owner, ofLow);
        edit.accept(low);

        return write(high).thenCompose((ignored) -> write(low)).thenCompose((ignored) -> lists.read(high.owner))
            .thenCompose((marked) ->
            {
                if (!marked.isErased && !token.equals(marked.doubts.get(low.owner)))
                {
                    return conflict();
                }
                marked.relate(low.owner, opposite(ofLow));
                edit.accept(marked);
                return write(marked);
            });
    }

    private static CompletableFuture<Void> conflict()
    {
        return CompletableFuture.failedFuture(new FriendRefusal(RefusalCode.VERSION_CONFLICT));
    }

    /** No write is ever repeated. DUPLICATE therefore means that a later write has overtaken this write. */
    private CompletableFuture<Void> write(final FriendDocument document)
    {
        return document.isErased ? CompletableFuture.completedFuture(null) : submit(document).thenCompose((outcome) ->
        {
            if (outcome.result() == WriteResult.DUPLICATE || outcome.code() == RefusalCode.OWNER_DELETED)
            {
                return conflict();
            }
            FriendRefusal.require(outcome.isApplied(), outcome.code());
            return CompletableFuture.completedFuture(null);
        });
    }

    /** The store must receive the writes of an owner in the order of their numbers. */
    private synchronized CompletableFuture<WriteOutcome> submit(final FriendDocument document)
    {
        return store.write(new Write(document.owner, writer, ++lastNumber, 0, 0, false,
            List.of(Change.put(StoreLimits.FRIENDS, FriendDocument.NAME, document.version, document.toBytes()))));
    }
}
