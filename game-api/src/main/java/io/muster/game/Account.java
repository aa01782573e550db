package io.muster.game;

import io.muster.game.spi.RecordMapping;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The account of a player, as it was loaded before {@link Game#joinAttempt}. Immutable: later writes do not change it,
 * and their {@link WriteOutcome} has the new balances and versions. If the game type does not
 * {@link GameType#usesStore use the store}, only the id is set.
 *
 * @param id        permanent, from 1 to 2^53 - 1; 0 for a visitor.
 * @param balances  the amounts of currencies and items that are not zero, in the order of their names.
 * @param documents those of the {@link GameType#collections declared collections} and of
 *                  {@link DocumentCollection#RATINGS}, in the order of collection and name.
 */
public record Account(long id, Map<String, Long> balances, List<Document> documents)
{
    /** The account of a visitor. */
    public static final Account NONE = new Account(0);

    static final RecordMapping<Account, Change> RECORDS = RecordMapping.ofRunner();

    /** Copies and sorts the balances and documents, so that a game visits them in the same order on every machine. */
    public Account
    {
        final Map<String, Long> sorted = new TreeMap<>(balances);
        sorted.values().removeIf((amount) -> amount == 0);
        balances = Collections.unmodifiableMap(sorted);
        documents = documents.stream()
            .sorted(Comparator.comparing(Document::collection).thenComparing(Document::name)).toList();
    }

    /** Creates an account without balances and documents. */
    public Account(final long id)
    {
        this(id, Map.of(), List.of());
    }

    /** Returns the amount of a currency or an item; 0 if the account has none. */
    public long balance(final String asset)
    {
        return balances.getOrDefault(asset, 0L);
    }

    /** Returns a document, or null. */
    public Document document(final String collection, final String name)
    {
        for (final Document document : documents)
        {
            if (document.name().equals(name) && document.collection().equals(collection))
            {
                return document;
            }
        }
        return null;
    }

    /** Returns the document {@link Saved#MAIN} of a record from {@link GameType#saved}, or its defaults. */
    public <T extends Record> T load(final Class<T> record)
    {
        return load(record, Saved.MAIN);
    }

    /** Returns a document of a record from {@link GameType#saved}, or its defaults if there is none. */
    public <T extends Record> T load(final Class<T> record, final String name)
    {
        return RECORDS.load(this, record, name);
    }

    /**
     * Returns the change that saves a value, and keeps the fields of the loaded document that its record lacks. A value
     * that cannot be saved gives a change whose write is refused as malformed.
     */
    public Change saving(final String name, final Record value)
    {
        return RECORDS.saving(this, name, value);
    }

    /** Returns the condition that the document {@link Saved#MAIN} of a read-only record is as this account has it. */
    public Change unchanged(final Class<? extends Record> record)
    {
        return unchanged(record, Saved.MAIN);
    }

    /** Returns the condition that a document of a read-only record is as this account has it. */
    public Change unchanged(final Class<? extends Record> record, final String name)
    {
        return unchanged(RECORDS.collectionOf(record), name);
    }

    /** Returns the {@link Change#require condition} that a document has its version here, or is still absent. */
    public Change unchanged(final String collection, final String name)
    {
        final Document document = document(collection, name);
        return Change.require(collection, name, document == null ? Change.ABSENT : document.version());
    }

    /** Returns the documents of a collection in the order of their names. */
    public List<Document> documents(final String collection)
    {
        return documents.stream().filter((document) -> document.collection().equals(collection)).toList();
    }

    /** Returns the rating in a matchmaking queue, or null before the first rated match there. */
    public Rating rating(final String queue)
    {
        final Document document = document(DocumentCollection.RATINGS, queue);
        return document == null ? null : Rating.parse(document.text());
    }
}
