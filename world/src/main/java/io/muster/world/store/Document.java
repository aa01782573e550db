package io.muster.world.store;

import io.muster.codecs.world.StoreLimits;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A stored document.
 *
 * @param collection a keyword.
 */
public record Document(long collection, String name, long version, byte[] contents)
{
    /** The order of the documents of an owner. */
    public static final Comparator<Document> ORDER =
        Comparator.comparingLong(Document::collection).thenComparing(Document::name);

    /** Searches documents in {@link #ORDER}. @return a document with the version ABSENT if they lack the name. */
    public static Document find(final List<Document> ordered, final long collection, final String name)
    {
        final Document absent = new Document(collection, name, StoreLimits.ABSENT, new byte[0]);
        final int index = Collections.binarySearch(ordered, absent, ORDER);
        return index < 0 ? absent : ordered.get(index);
    }
}
