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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** This node's copy of the {@link Listings} of one collection. */
final class ListingCopy
{
    /** The fields that searches have used, and that no owner has been listed without since. */
    private final Set<String> searched = new HashSet<>();
    private final Store store;
    private final String collection;
    private CompletableFuture<Void> refresh = Futures.DONE;
    private ListingIndex index;
    /** The last change that the index has. */
    private long seen;

    ListingCopy(final Store store, final String collection)
    {
        this.store = store;
        this.collection = collection;
    }

    /** Reads the changes since the last search, or joins a read that is under way. */
    CompletableFuture<Void> refresh()
    {
        refresh = refresh.isDone() ? catchUp() : refresh;
        return refresh;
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
    private boolean apply(final List<ListEntry> changes)
    {
        changes.stream().map((it) -> add(index, it.contents()).fields()).filter(Objects::nonNull)
            .forEach((fields) -> searched.retainAll(fields.keySet()));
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

    private void replace(final ListingIndex loaded, final long last)
    {
        index = loaded;
        seen = last;
        searched.clear();
    }

    private static ListedOwner add(final ListingIndex to, final byte[] json)
    {
        final ListedOwner listed = Listings.read(json, ListedOwner.class);
        to.put(listed.key(), listed.fields());
        return listed;
    }

    List<Spot> find(final Map<?, ?> search)
    {
        return index.find(search);
    }

    ListedOwner get(final String key)
    {
        return new ListedOwner(key, index.all().get(key));
    }

    /**
     * Returns the owners that lack a field of a search, each with all names of the search among
     * its fields. Their last save may be of a release that did not list the field.
     */
    List<ListedOwner> takeLacking(final Map<?, ?> search)
    {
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
