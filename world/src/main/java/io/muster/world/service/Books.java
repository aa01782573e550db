package io.muster.world.service;

import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The documents of one owner in {@link StoreLimits#SERVICES}, as a read has found them. */
record Books(List<Document> documents)
{
    /** The account of a call without an account. */
    static final long CLUSTER = Owners.ofService("services");

    /** Each call relies on the version of this document. So a new version stops the calls that are under way. */
    static final String FENCE = "fence";

    /** Exists once the hook for a new account has run. */
    static final String CREATED = "created";

    /** Exists if calls have run before that hook. */
    static final String OVERTAKEN = "overtaken";

    /** Exists from the start of a deletion on. */
    static final String CLOSED = "closed";

    /** Has the key of a shared owner. */
    static final String KEY = "key";

    static Change keyed(final String key, final long expectedVersion)
    {
        return Change.put(StoreLimits.SERVICES, KEY, expectedVersion, key.getBytes(UTF_8));
    }

    /** Returns the key of a shared owner, or an empty text. */
    String key()
    {
        return new String(get(KEY).contents(), UTF_8);
    }

    static Books of(final OwnerState state)
    {
        return new Books(state.documentsOf(StoreLimits.SERVICES));
    }

    /** A deleted owner has no documents. The future fails if the store is away. */
    static CompletableFuture<Books> read(final Store store, final long owner)
    {
        return store.read(owner, 0, Set.of(StoreLimits.SERVICES), Set.of()).thenApply((state) ->
        {
            Futures.requireUnlessDeleted(state.code());
            return of(state);
        });
    }

    /** Like {@link #read}, with the documents of the inbox, which may be many. */
    static CompletableFuture<Books> readWithInbox(final Store store, final long owner)
    {
        return store.read(owner, 0, Set.of(StoreLimits.SERVICES, StoreLimits.INBOX), Set.of()).thenApply((state) ->
        {
            Futures.requireUnlessDeleted(state.code());
            return new Books(state.documents());
        });
    }

    static long ownerOf(final long accountId)
    {
        return accountId == 0 ? CLUSTER : accountId;
    }

    static long accountOf(final long owner)
    {
        return Owners.isAccount(owner) ? owner : 0;
    }

    /** Returns the change that stores an empty document. */
    static Change touch(final String name)
    {
        return Change.put(StoreLimits.SERVICES, name, StoreLimits.ANY_VERSION, new byte[0]);
    }

    /** Returns the change that deletes a document unless it has changed. */
    static Change delete(final Document document)
    {
        return Change.delete(document.collection(), document.name(), document.version());
    }

    static long dueMsOf(final Document document)
    {
        return DueNames.dueMsOf(StoreLimits.SERVICES, document.name());
    }

    /** True for a waiting document that is no timer, offer or job. */
    static boolean isDelivery(final Document waiting)
    {
        return DueNames.keyOf(waiting.name()).startsWith("w") && !DueNames.isAlarm(waiting);
    }

    /** Returns a document, which has the version ABSENT if it does not exist. */
    Document get(final String name)
    {
        return Document.find(documents, StoreLimits.SERVICES, name);
    }

    boolean has(final String name)
    {
        return get(name).version() != StoreLimits.ABSENT;
    }

    /** Returns the documents with a {@link Task}, the earliest first. */
    List<Document> waiting()
    {
        return documents.isEmpty() ? documents :
            documents.stream().filter((it) -> dueMsOf(it) != Long.MAX_VALUE).toList();
    }

    /** Returns the tasks without the alarms, in the order in which they are done. */
    List<StoredTask> work()
    {
        return waiting().stream().filter((it) -> !DueNames.isAlarm(it)).map(StoredTask::of)
            .sorted(StoredTask.ORDER).toList();
    }

    /** Returns the waiting document with a key, or null. */
    Document waiting(final String key)
    {
        return waiting().stream().filter((it) -> DueNames.keyOf(it.name()).equals(key)).findFirst().orElse(null);
    }
}
