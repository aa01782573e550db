package io.muster.world.service;

import io.muster.game.limit.ListingIndex;
import io.muster.game.limit.ListingIndex.Spot;
import io.muster.world.service.Listings.ListedOwner;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListRange;
import io.muster.world.store.Store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** This node's copy of the {@link Listings} of one collection. Thread-safe. */
final class ListingCopy
{
    /** The fields that a search has used since the last release. */
    private final Set<String> searched = new HashSet<>();
    private final Store store;
    private final String collection;
    private CompletableFuture<Void> refresh = Futures.DONE;
    private ListingIndex index;
    /** The last change that the index has. */
    private long seen;
    private long release;

    ListingCopy(final Store store, final String collection)
    {
        this.store = store;
        this.collection = collection;
    }

    /** Reads the changes since the last search, or joins a read that is under way. */
    CompletableFuture<Void> refresh()
    {
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        final CompletableFuture<Void> result;
        synchronized (this)
        {
            result = refresh.isDone() ? turn.thenCompose((ignored) -> catchUp()) : refresh;
            refresh = result;
        }
        turn.complete(null);
        return result;
    }

    private CompletableFuture<Void> catchUp()
    {
        return store.page(Listings.changesOf(collection), ListRange.after(seen, ListRange.ENTRIES_MAX))
            .thenCompose((page) ->
            {
                Futures.require(page.code());
                final boolean hasGap =
                    page.entries().isEmpty() ? page.last() != seen : page.entries().get(0).number() != seen + 1;
                return index == null || hasGap ? load(page.last()).thenCompose((ignored) -> catchUp()) :
                    apply(page.entries()) ? catchUp() : Futures.DONE;
            });
    }

    /** Returns true if more changes may follow. */
    private synchronized boolean apply(final List<ListEntry> changes)
    {
        changes.forEach((it) -> add(index, it.contents()));
        seen += changes.size();
        return changes.size() == ListRange.ENTRIES_MAX;
    }

    /** A partition is written before the list, so the partitions have all changes up to an earlier entry. */
    private CompletableFuture<Void> load(final long last)
    {
        final ListingIndex loaded = new ListingIndex();
        return Futures.each(IntStream.range(0, Listings.PARTITIONS).boxed().toList(), (number) ->
            Books.read(store, Listings.partitionOf(collection, number))
            .thenAccept((books) -> books.documents().forEach((it) -> add(loaded, it.contents()))))
            .thenRun(() -> replace(loaded, last));
    }

    private synchronized void replace(final ListingIndex loaded, final long last)
    {
        index = loaded;
        seen = last;
    }

    private static void add(final ListingIndex to, final byte[] json)
    {
        final ListedOwner listed = Listings.read(json, ListedOwner.class);
        to.put(listed.key(), listed.fields());
    }

    synchronized List<Spot> find(final Map<?, ?> search)
    {
        return index.find(search);
    }

    synchronized ListedOwner get(final String key)
    {
        return new ListedOwner(key, index.all().get(key));
    }

    /**
     * Returns the owners that lack a field which no earlier search has used, each with all names of the search among
     * its fields. A release may have declared the field after their last save.
     */
    synchronized List<ListedOwner> takeLacking(final Map<?, ?> search, final long runningRelease)
    {
        if (release != runningRelease)
        {
            release = runningRelease;
            searched.clear();
        }
        final List<String> fresh = Stream.concat(Stream.of(search.get("order")),
            ((List<?>)search.get("conditions")).stream().map((it) -> ((List<?>)it).get(0)))
            .map(String::valueOf).filter(searched::add).toList();
        return fresh.isEmpty() ? List.of() : index.all().entrySet().stream()
            .filter((it) -> !it.getValue().keySet().containsAll(fresh)).map((it) ->
            {
                final Map<String, Object> fields = new HashMap<>(it.getValue());
                searched.forEach((name) -> fields.putIfAbsent(name, ""));
                return new ListedOwner(it.getKey(), fields);
            }).toList();
    }
}
