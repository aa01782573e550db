package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Holds the hook MATCH_ENDED of an account back until the store has the rating and the saves of that match.
 * <p>
 * The last saves of a seat precede its release. A game may keep its players long after the result, though. So a seat
 * that goes on is given only the time in which its earlier saves arrive.
 */
record MatchEnds(ServiceParts parts)
{
    /** After this time the hook runs anyway: the match nodes are away, or the game node is lost. */
    static final long WAIT_MS_MAX = TimeUnit.MINUTES.toMillis(5);
    static final long SEATED_WAIT_MS = 2_500;

    /** A rating takes milliseconds, and the account's next seat may wait for this hook. So it is read again at once. */
    private static final long FIRST_PAUSE_MS = 25;
    private static final long PAUSE_MS_MAX = 400;

    /** True if the hook may run. The future fails if the store is away. */
    CompletableFuture<Boolean> isDue(final long accountId, final Task hook)
    {
        final long ageMs = parts.nowMs() - hook.timeMs();
        return ageMs >= WAIT_MS_MAX ? Futures.of(true) : parts.store.commit(Commit.of(accountId)).thenCompose((owner) ->
        {
            Futures.requireUnlessDeleted(owner.code());
            return !owner.isHeld() ? Futures.of(true) :
                ageMs < SEATED_WAIT_MS ? Futures.of(false) : parts.people.isSeated(accountId);
        }).thenCompose((isSaved) -> !isSaved || hook.hold() == null || hook.hold().callId() == 0 ? Futures.of(isSaved) :
            isRated(accountId, hook, hook.delays() < 2 ? FIRST_PAUSE_MS : Long.MAX_VALUE));
    }

    private CompletableFuture<Boolean> isRated(final long accountId, final Task hook, final long pauseMs)
    {
        final String queue = Task.read(hook.text(), JsonNode.class).path("queue").asText();
        return parts.store.read(accountId, 0, Set.of(StoreLimits.RATINGS), Set.of()).thenCompose((state) ->
        {
            Futures.requireUnlessDeleted(state.code());
            final Document rating = Document.find(state.documents(), StoreLimits.RATINGS, queue);
            final boolean isRated = state.code() != RefusalCode.NONE || rating.version() != StoreLimits.ABSENT &&
                Task.read(rating.contents(), JsonNode.class).path("result").asLong() >= hook.hold().callId();
            return isRated || pauseMs > PAUSE_MS_MAX ? Futures.of(isRated) :
                parts.agent.pause(pauseMs).thenCompose((ignored) -> isRated(accountId, hook, 2 * pauseMs));
        });
    }
}
