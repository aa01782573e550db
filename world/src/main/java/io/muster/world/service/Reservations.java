package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.world.link.AgentTasks;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.Document;
import io.muster.world.store.Store;
import org.agrona.concurrent.EpochClock;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Lets a call take something of another owner, a key or an offer, although no transaction spans two owners. The call
 * first reserves it. Its own commit is then the decision, and leaves the work that confirms it.
 * <p>
 * A reservation may be of a call that will never commit. To find out, the next caller changes the fence of that
 * account, which fails each commit that is under way, and then looks for the confirming work.
 */
final class Reservations
{
    /** A younger reservation is awaited, since two calls could otherwise stop each other for ever. */
    private static final long YOUNG_MS = 2_000;
    private static final long PAUSE_MS = 20;

    private final Store store;
    private final EpochClock clock;
    private final AgentTasks agent;

    Reservations(final Store store, final EpochClock clock, final AgentTasks agent)
    {
        this.store = store;
        this.clock = clock;
        this.agent = agent;
    }

    /** Returns the name of the document of a key. The key itself may be long and secret. */
    static String nameOf(final byte[] key)
    {
        return "key " + Base64.getUrlEncoder().withoutPadding().encodeToString(sha256(key));
    }

    static byte[] sha256(final byte[] bytes)
    {
        try
        {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Reserves a key, whose document is empty once it is claimed. The future fails with KEY_CLAIMED. */
    CompletableFuture<Document> reserveKey(final String name, final Task.Hold hold)
    {
        final byte[] free = Task.bytesOf(new Task(Task.Sort.CONFIRM, 0, 0, 0, 0, "", "", null, null, 0));
        return reserve(Owners.ofService(name), hold, RefusalCode.KEY_CLAIMED, (books) ->
            !books.has(name) ? new Document(StoreLimits.SERVICES, name, StoreLimits.ABSENT, free) :
            books.get(name).contents().length == 0 ? null : books.get(name));
    }

    /** Reserves an offer to the account of a hold. The future fails with OFFER_UNKNOWN. */
    CompletableFuture<Document> reserveOffer(final long fromAccountId, final String offerId, final Task.Hold hold)
    {
        return reserve(fromAccountId, hold, RefusalCode.OFFER_UNKNOWN, (books) ->
        {
            final Document offer = books.waiting(offerKey(offerId));
            return offer != null && CallRules.mayAccept(
                hold.account(), hold.timeMs(), Task.of(offer).account(), Task.of(offer).timeMs()) ? offer : null;
        });
    }

    static String offerKey(final String offerId)
    {
        return "o" + offerId;
    }

    /** @param find returns the document, or null if there is nothing to reserve. */
    private CompletableFuture<Document> reserve(
        final long owner, final Task.Hold hold, final RefusalCode ifTaken, final Function<Books, Document> find)
    {
        return Books.read(store, owner).thenApply(find).thenCompose((found) ->
        {
            Futures.require(found == null ? ifTaken : RefusalCode.NONE);
            final Task work = Task.of(found);
            return (work.hold() != null && work.hold().callId() == hold.callId() ? Futures.of(RefusalCode.NONE) :
                stateOf(work.hold(), ifTaken)).thenCompose((state) -> state != RefusalCode.NONE ? Futures.of(state) :
                store.commit(Commit.of(owner, replacing(found, work.with(hold, work.delays()))))
                .thenApply(CommitOutcome::code)).thenCompose((code) ->
                {
                    if (code == RefusalCode.VERSION_CONFLICT)
                    {
                        return agent.pause(PAUSE_MS).thenCompose((ignored) -> reserve(owner, hold, ifTaken, find));
                    }
                    Futures.require(code == RefusalCode.OWNER_DELETED ? ifTaken : code);
                    return Futures.of(found);
                });
        });
    }

    private static Change replacing(final Document document, final Task work)
    {
        return Change.put(StoreLimits.SERVICES, document.name(), document.version(), Task.bytesOf(work));
    }

    /**
     * Decides on a reservation. The caller's next commit must rely on the version of the reserved document.
     *
     * @return NONE if there is none or its call has failed for good; VERSION_CONFLICT if it is young; else the code.
     */
    CompletableFuture<RefusalCode> stateOf(final Task.Hold hold, final RefusalCode ifTaken)
    {
        if (hold == null || Math.abs(clock.time() - hold.timeMs()) < YOUNG_MS)
        {
            return Futures.of(hold == null ? RefusalCode.NONE : RefusalCode.VERSION_CONFLICT);
        }
        return store.commit(Commit.of(hold.account(), Books.touch(Books.FENCE))).thenCompose((outcome) ->
        {
            Futures.requireUnlessDeleted(outcome.code());
            return Books.read(store, hold.account());
        }).thenApply((books) -> books.waiting().stream().map(Task::of).anyMatch((it) -> it.callId() == hold.callId() &&
            (it.kind() == Task.Sort.CONFIRM || it.kind() == Task.Sort.SETTLE)) ? ifTaken : RefusalCode.NONE);
    }

    /** Frees what a refused call has reserved at an owner, so that the next call need not wait. */
    CompletableFuture<?> free(final long owner, final long callId)
    {
        return Books.read(store, owner).thenCompose((books) -> Futures.each(books.documents().stream()
            .filter((it) -> it.contents().length > 0 && it.contents()[0] == '{' && Task.of(it).hold() != null &&
            Task.of(it).hold().callId() == callId).toList(), (it) -> store.commit(Commit.of(owner,
            Task.of(it).kind() == Task.Sort.CONFIRM ? Books.delete(it) : replacing(it, Task.of(it).with(null, 0))))));
    }
}
