package io.muster.world.service;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.Saved;
import io.muster.game.limit.ListingIndex;
import io.muster.game.limit.ListingIndex.Spot;
import io.muster.world.store.Change;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The index of the shared owners that have saved a listed record.
 * <p>
 * The store keeps the listed fields of a collection in {@link #PARTITIONS} small owners, and their latest changes in a
 * list. A node that is asked for a page has a {@link ListingCopy} in memory, and reads the documents themselves.
 */
final class Listings
{
    /** Stored data depends on this number. */
    static final int PARTITIONS = 256;

    private static final String LIST = "changes";
    private static final Retention CHANGES = new Retention(20_000, TimeUnit.DAYS.toMillis(1));
    /** The JSON of a page must fit into one fact. */
    private static final int PAGE_BYTES_MAX = 60_000;
    private static final long REPAIR_WAIT_MS = 1_000;
    private static final ObjectReader TREES = Task.JSON.reader().with(DeserializationFeature.USE_LONG_FOR_INTS);

    private final Map<String, ListingCopy> copies = new HashMap<>();
    private final OwnerLanes<NewEntry, Void> changes = new OwnerLanes<>(ListEntry.APPENDED_MAX, this::append);
    private final ServiceParts parts;

    /** A document of a partition, and an entry of the list. @param fields null if the owner is not listed. */
    record ListedOwner(String key, Map<String, Object> fields)
    {
    }

    Listings(final ServiceParts parts)
    {
        this.parts = parts;
    }

    static ListKey changesOf(final String collection)
    {
        return new ListKey(Owners.ofService("listed " + collection), LIST);
    }

    static long partitionOf(final String collection, final long number)
    {
        return Owners.ofService("listed " + collection + " " + number % PARTITIONS);
    }

    /** Reads JSON with each whole number as a Long. */
    static <T> T read(final byte[] json, final Class<T> type)
    {
        try
        {
            return TREES.readValue(json, type);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Does a task. */
    CompletableFuture<Void> update(final Task list)
    {
        final String[] collectionAndKey = list.name().split(" ", 2);
        return update(collectionAndKey[0], collectionAndKey[1], Task.read(list.text(), List.class), null);
    }

    /** A late node may write old fields over new ones. So each node reads the owner again after its write. */
    private CompletableFuture<Void> update(
        final String collection, final String key, final List<?> names, final ListedOwner written)
    {
        return textOf(collection, key).thenCompose((text) ->
        {
            final ListedOwner now = new ListedOwner(
                key, text.isEmpty() ? null : ListingIndex.fieldsOf(read(text.getBytes(UTF_8), Map.class), names));
            return now.equals(written) ? Futures.DONE :
                write(collection, now).thenCompose((ignored) -> update(collection, key, names, now));
        });
    }

    private CompletableFuture<Void> write(final String collection, final ListedOwner listed)
    {
        final long owner = Owners.ofShared(listed.key);
        final String name = "l" + Long.toHexString(owner);
        return parts.commit(partitionOf(collection, owner), listed.fields == null ?
            Change.delete(StoreLimits.SERVICES, name, StoreLimits.ANY_VERSION) :
            Change.put(StoreLimits.SERVICES, name, StoreLimits.ANY_VERSION, Task.bytesOf(listed)))
            .thenCompose((ignored) -> changes.add(
            changesOf(collection).owner(), new NewEntry(parts.environment.nextId(), Task.bytesOf(listed))));
    }

    /** All owners of a collection share its list of changes, so their entries share transactions. */
    private CompletableFuture<List<Void>> append(final long listOwner, final List<NewEntry> entries)
    {
        return parts.store.append(new ListKey(listOwner, LIST), CHANGES, entries).thenApply((outcome) ->
        {
            Futures.require(outcome.code());
            return Collections.nCopies(entries.size(), null);
        });
    }

    /** Returns the listed document of an owner, or an empty text. A guild that has ended has none. */
    private CompletableFuture<String> textOf(final String collection, final String key)
    {
        final long owner = Owners.ofShared(key);
        final long word = Keyword.of(collection);
        return parts.store.read(
            owner, 0, Owners.guildIdOf(owner) == 0 ? Set.of(word) : Set.of(word, StoreLimits.SERVICES), Set.of())
            .thenApply((state) ->
            {
                Futures.requireUnlessDeleted(state.code());
                return state.documents().stream().filter((it) -> it.collection() == word &&
                    it.name().equals(Saved.MAIN) && !Books.of(state).has(Books.CLOSED))
                    .map((it) -> new String(it.contents(), UTF_8)).findFirst().orElse("");
            });
    }

    /** Returns {@code found} and {@code next}. An owner whose shard is away is left out. */
    CompletableFuture<ObjectNode> page(final String collection, final String searchJson)
    {
        final Map<?, ?> search = read(searchJson.getBytes(UTF_8), Map.class);
        final ListingCopy copy = copies.computeIfAbsent(collection, (same) -> new ListingCopy(parts, collection));
        return copy.refresh()
            .thenCompose((ignored) -> copy.takeLacking(search))
            .thenCompose((lacking) -> lacking.isEmpty() ? Futures.DONE : repairAll(collection, copy, lacking))
            .thenCompose((ignored) -> copy.find(search)).thenCompose((found) -> read(collection, copy, found));
    }

    private CompletableFuture<ObjectNode> read(
        final String collection, final ListingCopy copy, final ListingIndex.Found found)
    {
        return Futures.map(found.places(), (it) -> textOf(collection, it.key()).thenApply((text) ->
        {
            if (text.isEmpty())
            {
                copy.get(it.key()).thenAccept((known) -> repair(collection, known));
            }
            return text;
        }).exceptionally((away) -> "")).thenApply((texts) -> pageOf(found.places(), texts, found.next()));
    }

    /** The search waits a moment, so that it is complete in a small market. A large market follows meanwhile. */
    private CompletableFuture<Void> repairAll(
        final String collection, final ListingCopy copy, final List<ListedOwner> lacking)
    {
        final CompletableFuture<Void> repaired =
            Futures.each(lacking, (it) -> repair(collection, it)).thenRun(copy::forgetSearched);
        return CompletableFuture.anyOf(repaired, parts.agent.pause(REPAIR_WAIT_MS))
            .thenCompose((ignored) -> copy.refresh());
    }

    private CompletableFuture<Void> repair(final String collection, final ListedOwner known)
    {
        return known.fields == null ? Futures.DONE :
            update(collection, known.key, List.copyOf(known.fields.keySet()), null).exceptionally((away) -> null);
    }

    private static ObjectNode pageOf(final List<Spot> places, final List<String> texts, final String next)
    {
        final ObjectNode page = Task.JSON.createObjectNode();
        final ObjectNode found = page.putObject("found");
        int count = 0;
        for (int bytes = 0; count < texts.size(); count++)
        {
            bytes += Task.bytesOf(List.of(places.get(count).key(), texts.get(count))).length;
            if (count > 0 && bytes > PAGE_BYTES_MAX)
            {
                break;
            }
            if (!texts.get(count).isEmpty())
            {
                found.put(places.get(count).key(), texts.get(count));
            }
        }
        return page.put("next", count < places.size() ? places.get(count - 1).cursor() : next);
    }
}
