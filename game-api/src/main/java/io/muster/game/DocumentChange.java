package io.muster.game;

import java.util.List;
import java.util.Map;

/**
 * A stored change of a seated player's document in a read-only collection: see {@link Game#documentChanged}.
 *
 * @param document the newest version, or null if the document is deleted.
 */
public record DocumentChange(String collection, String name, Document document)
{
    /** Returns the change that creates or replaces a document. */
    public static DocumentChange of(final Document document)
    {
        return new DocumentChange(document.collection(), document.name(), document);
    }

    /** Returns the new version of the document, or {@link Change#ABSENT} if the document is deleted. */
    public long version()
    {
        return document == null ? Change.ABSENT : document.version();
    }

    /** True if the document is in the collection of a {@link Saved} record. */
    public boolean is(final Class<? extends Record> record)
    {
        return collection.equals(Account.RECORDS.collectionOf(record));
    }

    /**
     * Returns the new value, or the defaults of the record if the document is deleted.
     *
     * @throws IllegalArgumentException when the document is in another collection: see {@link #is}.
     */
    public <T extends Record> T load(final Class<T> record)
    {
        if (!is(record))
        {
            throw new IllegalArgumentException(
                "the document " + collection + "/" + name + " is no " + record.getSimpleName());
        }
        return new Account(0, Map.of(), document == null ? List.of() : List.of(document)).load(record, name);
    }
}
