package io.muster.world.service;

import io.muster.game.limit.ListingIndex;
import io.muster.world.service.Listings.ListedOwner;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListRange;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * This node's copy of the {@link Listings} of one collection. Loading and sorting a large index takes seconds, so only
 * the {@link ServiceEnvironment#searcher} touches it.
 */
final class ListingCopy
{
    /** The fields that searches have used, and that no owner has been listed without since. */
    private final Set<String> searched = new HashSet<>();
    private final ServiceParts parts;
    private final String collection;
    private CompletableFuture<Void> refresh = Futures.DONE;
    private ListingIndex index;
    /** The last change that the index has, or -1 before the first load. */
    private long seen = -1;

    ListingCopy(final ServiceParts parts, final String collection)
    {
        this.parts = parts;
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
        final ListRange range = ListRange.after(Math.max(0, seen), ListRange.ENTRIES_MAX);
        return parts.store.page(Listings.changesOf(collection), range).thenCompose((page) ->
        {
            Futures.require(page.code());
            final List<ListEntry> changes = page.entries();
            if (changes.isEmpty() ? page.last() != seen : changes.getFirst().number() != seen + 1)
            {
                return load(page.last()).thenCompose((ignored) -> catchUp());
            }
            seen += changes.size();
            parts.environment.searcher().execute(() -> changes.stream().map((it) -> add(index, it.contents()).fields())
                .filter(Objects::nonNull).forEach((fields) -> searched.retainAll(fields.keySet())));
            return changes.size() == ListRange.ENTRIES_MAX ? catchUp() : Futures.DONE;
        });
    }

    /** A partition is written before the list, so the partitions have all changes up to an earlier entry. */
    private CompletableFuture<Void> load(final long last)
    {
        final ListingIndex loaded = new ListingIndex();
        return Futures.each(IntStream.range(0, Listings.PARTITIONS).boxed().toList(), (number) ->
            Books.read(parts.store, Listings.partitionOf(collection, number)).thenCompose((books) ->
            search(() -> books.documents().stream().map((it) -> add(loaded, it.contents())).toList())))
            .thenRun(() ->
            {
                seen = last;
                parts.environment.searcher().execute(() ->
                {
                    index = loaded;
                    searched.clear();
                });
            });
    }

    private <T> CompletableFuture<T> search(final Supplier<T> step)
    {
        return parts.agent.adopt(CompletableFuture.supplyAsync(step, parts.environment.searcher()));
    }

    private static ListedOwner add(final ListingIndex to, final byte[] json)
    {
        final ListedOwner listed = Listings.read(json, ListedOwner.class);
        to.put(listed.key(), listed.fields());
        return listed;
    }

    CompletableFuture<ListingIndex.Found> find(final Map<?, ?> search)
    {
        return search(() -> index.find(search));
    }

    CompletableFuture<ListedOwner> get(final String key)
    {
        return search(() -> new ListedOwner(key, index.all().get(key)));
    }

    /** Lets the next search look for lacking owners again. The shard of one may have been away. */
    void forgetSearched()
    {
        parts.environment.searcher().execute(searched::clear);
    }

    /**
     * Returns the owners that lack a field of a search, each with all names of the search among its fields. Their last
     * save may be of a release that did not list the field.
     */
    CompletableFuture<List<ListedOwner>> takeLacking(final Map<?, ?> search)
    {
        return search(() ->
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
        });
    }
}
