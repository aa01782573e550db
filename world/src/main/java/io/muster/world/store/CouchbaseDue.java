package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.world.SlotTable;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToLongFunction;

/**
 * The index of owners with due work in Couchbase, which has no query here. It may name an owner too early or in vain,
 * but never too late: an owner enters it before the write that needs it.
 * <p>
 * A reader that finds no due work first rewrites the owner's document, and then corrects the entry unless its random
 * token has changed. A write that has entered the index before so loses its compare-and-set, and enters again.
 */
final class CouchbaseDue
{
    private static final int PARTS = 256;

    /** For each part, its CAS value and its earliest time, so that an idle search reads no part. */
    private final long[] knownCas = new long[PARTS];
    private final long[] knownMs = new long[PARTS];
    private final CouchbaseBucket bucket;

    CouchbaseDue(final CouchbaseBucket bucket)
    {
        this.bucket = bucket;
    }

    private static String keyOf(final int part)
    {
        return "muster:due:" + part;
    }

    /** Lowers the time of an owner. */
    void enter(final long owner, final long dueMs)
    {
        change(owner, (present) -> Math.min(dueMs, present.path(0).asLong(Long.MAX_VALUE)));
    }

    List<Long> find(final long beforeMs, final int ownersMax)
    {
        final List<Long> owners = new ArrayList<>();
        final int first = ThreadLocalRandom.current().nextInt(PARTS);
        for (int i = 0; i < PARTS && owners.size() < ownersMax; i++)
        {
            final int part = (first + i) % PARTS;
            final long cas = bucket.casOf(keyOf(part));
            if (cas != CouchbaseBucket.ABSENT && (cas != knownCas[part] || knownMs[part] < beforeMs))
            {
                final CouchbaseBucket.Versioned stored = bucket.get(keyOf(part));
                knownCas[part] = stored.cas();
                knownMs[part] = stored.json().valueStream().mapToLong((it) -> it.get(0).asLong()).min()
                    .orElse(Long.MAX_VALUE);
                stored.json().propertyStream().filter((it) -> it.getValue().get(0).asLong() < beforeMs)
                    .limit(ownersMax - owners.size())
                    .filter((it) -> isDue(Long.parseLong(it.getKey()), it.getValue(), beforeMs))
                    .forEach((it) -> owners.add(Long.valueOf(it.getKey())));
            }
        }
        return owners;
    }

    private boolean isDue(final long owner, final JsonNode entry, final long beforeMs)
    {
        final CouchbaseBucket.Versioned stored = bucket.get(CouchbaseOwner.keyOf(owner));
        final long dueMs = stored.json() == null ? Long.MAX_VALUE :
            DueNames.firstMsOf(OwnerJson.rowsOf(stored.json()).documents);
        if (dueMs >= beforeMs && bucket.set(CouchbaseOwner.keyOf(owner), stored.cas(),
            stored.json() == null ? CouchbaseOwner.empty() : stored.json()))
        {
            change(owner, (present) -> entry.equals(present) ? dueMs : present.path(0).asLong(Long.MAX_VALUE));
        }
        return dueMs < beforeMs;
    }

    /** @param dueMsOf returns the new time for the present entry; {@link Long#MAX_VALUE} removes the entry. */
    private void change(final long owner, final ToLongFunction<JsonNode> dueMsOf)
    {
        final String key = keyOf(SlotTable.slotOf(owner) % PARTS);
        final String name = Long.toString(owner);
        for (boolean isStored = false; !isStored;)
        {
            final CouchbaseBucket.Versioned stored = bucket.get(key);
            final ObjectNode part = stored.json() instanceof ObjectNode json ?
                json : JsonNodeFactory.instance.objectNode();
            final long dueMs = dueMsOf.applyAsLong(part.path(name));
            part.putArray(name).add(dueMs).add(UUID.randomUUID().toString().substring(24));
            isStored = bucket.set(key, stored.cas(), dueMs == Long.MAX_VALUE ? part.without(name) : part);
        }
    }
}
