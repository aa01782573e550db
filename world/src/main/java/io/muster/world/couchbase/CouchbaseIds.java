package io.muster.world.couchbase;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

import java.util.Objects;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of ids that only grows, since Couchbase cannot list keys without a query service. An id enters the set before
 * the write that needs it, so a reader must expect ids without a document.
 *
 * @param partOf returns the part of an id, below {@link #PARTS}.
 */
public record CouchbaseIds(CouchbaseBucket bucket, String name, LongToIntFunction partOf)
{
    /** With ten million ids, a part has 170 KB. */
    public static final int PARTS = 1_024;

    private static final int PARTS_AT_ONCE = 32;

    public void add(final long id)
    {
        final String key = keyOf(partOf.applyAsInt(id));
        CouchbaseBucket.untilUndisturbed(key, () ->
        {
            final CouchbaseBucket.Versioned stored = bucket.get(key);
            final ArrayNode ids = stored.json() instanceof ArrayNode json ? json : JsonNodeFactory.instance.arrayNode();
            return ids.valueStream().anyMatch((it) -> it.asLong() == id) || bucket.set(key, stored.cas(), ids.add(id));
        });
    }

    /** Returns the ids from a part on, ascending within each part. The stream reads the parts as it needs them. */
    public Stream<Long> from(final int firstPart)
    {
        return IntStream.iterate(firstPart, (part) -> part < PARTS, (part) -> part + PARTS_AT_ONCE).boxed()
            .flatMap((first) -> bucket.getAll(IntStream.range(first, Math.min(PARTS, first + PARTS_AT_ONCE))
                .mapToObj(this::keyOf).toList()).stream())
            .filter(Objects::nonNull).flatMap((part) -> part.valueStream().map(JsonNode::asLong).sorted());
    }

    private String keyOf(final int part)
    {
        return "muster:" + name + ":" + part;
    }
}
