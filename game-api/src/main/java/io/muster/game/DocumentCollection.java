package io.muster.game;

import io.muster.codecs.world.StoreLimits;

/**
 * The declaration of a collection, in which each account has its own documents by name. All games of a cluster that
 * declare the same name share the documents, and should declare the same rules.
 *
 * @param name       1 to 12 of {@code a-z 0-9 - _ .}, and not {@link #RATINGS}, {@code .friends} or {@code .muster}.
 * @param bytesMax   the limit of one document, 1 to {@link #BYTES_MAX}.
 * @param isPublic   true if every player may read the documents. Otherwise only their owner may.
 * @param isWritable true if a player may write its own documents. Otherwise only games may.
 */
public record DocumentCollection(String name, int bytesMax, boolean isPublic, boolean isWritable)
{
    /** Upper limit of {@link #bytesMax}. */
    public static final int BYTES_MAX = StoreLimits.DOCUMENT_BYTES_MAX;

    /** The collection of {@link Account#rating ratings}. It is always loaded, and no game can write it. */
    public static final String RATINGS = "ratings";

    /** Declares a collection that only games write, and that only the owner and games read. */
    public static DocumentCollection of(final String name, final int bytesMax)
    {
        return new DocumentCollection(name, bytesMax, false, false);
    }

    /** Declares the collection of a {@link Saved} record in the same way, unless the record is public. */
    public static DocumentCollection of(final Class<?> record)
    {
        final String name = Account.RECORDS.collectionOf(record);
        return new DocumentCollection(name, BYTES_MAX, record.getAnnotation(Saved.class).isPublic(), false);
    }

    /** Returns this collection with documents that every player may read, such as profiles. */
    public DocumentCollection published()
    {
        return new DocumentCollection(name, bytesMax, true, isWritable);
    }

    /** Returns this collection with documents that their owner may write through the SDK, such as settings. */
    public DocumentCollection writable()
    {
        return new DocumentCollection(name, bytesMax, isPublic, true);
    }
}
