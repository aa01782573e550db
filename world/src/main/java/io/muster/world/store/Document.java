package io.muster.world.store;

import java.util.Comparator;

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
}
