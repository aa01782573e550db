package io.muster.world.couchbase;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.world.SlotTable;
import io.muster.world.sql.DatabaseException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * An index of the documents that have work at some time. It may name a document too early or in vain, but never too
 * late: an id enters it before the write that needs it.
 * <p>
 * A reader that finds no due work first rewrites the document, and then corrects the entry unless its random token has
 * changed. A write that has entered the index before so loses its compare-and-set, and enters again.
 */
public final class CouchbaseDue
{
    /** For each part, its CAS value and its earliest time, so that an idle search reads no part. */
    private final long[] knownCas;
    private final long[] knownMs;
    private final CouchbaseBucket bucket;
    private final String name;
    private final Indexed documents;

    /**
     * The documents of an index.
     *
     * @param dueMsOf returns {@link Long#MAX_VALUE} for a document without work.
     * @param empty   stands in for a document that does not exist.
     */
    public record Indexed(LongFunction<String> keyOf, ToLongFunction<JsonNode> dueMsOf, JsonNode empty)
    {
    }

    public CouchbaseDue(final CouchbaseBucket bucket, final String name, final int parts, final Indexed documents)
    {
        this.bucket = bucket;
        this.name = name;
        this.documents = documents;
        knownCas = new long[parts];
        knownMs = new long[parts];
    }

    private String keyOf(final int part)
    {
        return "muster:" + name + ":" + part;
    }

    /** Lowers the time of a document. */
    public void enter(final long id, final long dueMs)
    {
        change(id, (present) -> Math.min(dueMs, present.path(0).asLong(Long.MAX_VALUE)));
    }

    /** Returns ids with work before a time. Passes over the parts and documents of a failed server. */
    public List<Long> find(final long beforeMs, final int idsMax)
    {
        final List<Long> ids = new ArrayList<>();
        final int first = ThreadLocalRandom.current().nextInt(knownCas.length);
        for (int i = 0; i < knownCas.length && ids.size() < idsMax; i++)
        {
            ids.addAll(findIn(first + i, beforeMs, idsMax - ids.size()));
        }
        return ids;
    }

    /** Searches one part. @param turn any number; consecutive numbers visit all parts. */
    public synchronized List<Long> findIn(final int turn, final long beforeMs, final int idsMax)
    {
        final int part = Math.floorMod(turn, knownCas.length);
        return unlessServerAway(List.of(), () ->
        {
            final long cas = bucket.casOf(keyOf(part));
            if (cas == CouchbaseBucket.ABSENT || cas == knownCas[part] && knownMs[part] >= beforeMs)
            {
                return List.of();
            }
            final CouchbaseBucket.Versioned stored = bucket.get(keyOf(part));
            knownCas[part] = stored.cas();
            knownMs[part] =
                stored.json().valueStream().mapToLong((it) -> it.get(0).asLong()).min().orElse(Long.MAX_VALUE);
            return stored.json().propertyStream().filter((it) -> it.getValue().get(0).asLong() < beforeMs).limit(idsMax)
                .filter((it) -> unlessServerAway(false, () -> isDue(Long.parseLong(it.getKey()), it, beforeMs)))
                .map((it) -> Long.valueOf(it.getKey())).toList();
        });
    }

    private <T> T unlessServerAway(final T otherwise, final Supplier<T> request)
    {
        try
        {
            return request.get();
        }
        catch (final DatabaseException ex)
        {
            if (!bucket.hasServer())
            {
                throw ex;
            }
            return otherwise;
        }
    }

    private boolean isDue(final long id, final Map.Entry<String, JsonNode> entry, final long beforeMs)
    {
        final String key = documents.keyOf.apply(id);
        final CouchbaseBucket.Versioned stored = bucket.get(key);
        final long dueMs = stored.json() == null ? Long.MAX_VALUE : documents.dueMsOf.applyAsLong(stored.json());
        if (dueMs >= beforeMs && bucket.set(key, stored.cas(), stored.json() == null ? documents.empty : stored.json()))
        {
            change(id, (present) -> entry.getValue().equals(present) ? dueMs : present.path(0).asLong(Long.MAX_VALUE));
        }
        return dueMs < beforeMs;
    }

    /** @param dueMsOf returns the new time for the present entry; {@link Long#MAX_VALUE} removes the entry. */
    private void change(final long id, final ToLongFunction<JsonNode> dueMsOf)
    {
        final String key = keyOf(SlotTable.slotOf(id) % knownCas.length);
        final String field = Long.toString(id);
        CouchbaseBucket.untilUndisturbed(key, () ->
        {
            final CouchbaseBucket.Versioned stored = bucket.get(key);
            final ObjectNode part = stored.json() instanceof ObjectNode json ?
                json : JsonNodeFactory.instance.objectNode();
            final long dueMs = dueMsOf.applyAsLong(part.path(field));
            part.putArray(field).add(dueMs).add(UUID.randomUUID().toString().substring(24));
            return bucket.set(key, stored.cas(), dueMs == Long.MAX_VALUE ? part.without(field) : part);
        });
    }
}
