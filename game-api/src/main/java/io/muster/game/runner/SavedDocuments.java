package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.Saved;
import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reads and writes the documents of {@link Saved} records. Any thread may call it. */
public final class SavedDocuments
{
    /** The records that a game could not save. Each has one warning in a process. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** The values are stored in their classes, so they do not keep the class loader of a version alive. */
    private static final ClassValue<String> COLLECTIONS = new ClassValue<>()
    {
        @Override
        protected String computeValue(final Class<?> record)
        {
            return check(record);
        }
    };

    /** A document does not fit its record. */
    public static final class Unreadable extends IllegalStateException
    {
        private static final long serialVersionUID = 1;

        Unreadable(final String path, final String verb, final RuntimeException cause)
        {
            super("the document " + path + " cannot be " + verb + ": " + cause.getMessage(), cause);
        }
    }

    private SavedDocuments()
    {
    }

    /** Returns the collection of a record. @throws IllegalArgumentException if the record cannot be saved. */
    public static String collectionOf(final Class<?> record)
    {
        return COLLECTIONS.get(record);
    }

    /** Returns some collections, and those of some records that are not among them. */
    public static List<DocumentCollection> withThoseOf(
        final List<Class<?>> records, final List<DocumentCollection> declared)
    {
        return Stream.concat(declared.stream(), records.stream().map(DocumentCollection::of).distinct()
            .filter((added) -> declared.stream().noneMatch((it) -> it.name().equals(added.name())))).toList();
    }

    /** Returns the names of some collections, and of those of some records. */
    public static List<String> withNamesOf(final List<Class<?>> records, final List<String> declared)
    {
        return Stream.concat(declared.stream(), records.stream().map(SavedDocuments::collectionOf)).distinct().toList();
    }

    /** Returns the first document of an account that one of some records cannot read, or null. */
    static Document firstUnreadable(final List<Class<?>> records, final Account account)
    {
        for (final Class<?> record : records)
        {
            for (final Document document : account.documents(collectionOf(record)))
            {
                try
                {
                    read(record, document);
                }
                catch (final Unreadable ex)
                {
                    return document;
                }
            }
        }
        return null;
    }

    private static String check(final Class<?> record)
    {
        final Saved saved = record.getAnnotation(Saved.class);
        if (saved == null || !record.isRecord())
        {
            throw new IllegalArgumentException(record.getName() + " must be a record with @Saved");
        }
        final String name = saved.value().isEmpty() ? ConfigFiles.wordsOf(record) : saved.value();
        if (!name.matches("[a-z0-9_-]{1,12}") || name.equals(DocumentCollection.RATINGS))
        {
            throw new IllegalArgumentException(record.getName() +
                " needs a collection of 1 to 12 of a-z 0-9 - _ in its @Saved, not '" + name + "'");
        }
        if (saved.version() < 1 || saved.version() > 1 && JsonValues.formOf(record).upgrade == null)
        {
            throw new IllegalArgumentException(record.getName() + " has the version " + saved.version() +
                ", so it needs a method static void upgrade(int from, Map<String, Object> fields)");
        }
        ConfigTypes.check("@Saved", record);
        ListedFields.of(record);
        return name;
    }

    /** Returns the value of a document, or the defaults for null. @throws Unreadable if the document does not fit. */
    public static <T> T read(final Class<T> record, final Document document)
    {
        return new StoredValues().read(record, document);
    }

    /**
     * Returns the text for a value, with the fields and constants of the replaced document that its record lacks.
     *
     * @throws Unreadable if the document does not fit, or if the value leaves no sure place for what the record lacks.
     */
    public static String write(final Record value, final Document replaced)
    {
        return new StoredValues().write(value, replaced);
    }

    /** Returns the value for {@link Account#load}. */
    public static <T> T load(final Account account, final Class<T> record, final String name)
    {
        return StepValues.of(account).read(record, account.document(collectionOf(record), name));
    }

    /** Returns the change for {@link Account#saving}. One player's document must not end the game of all. */
    public static Change saving(final Account account, final String name, final Record value)
    {
        final String collection = collectionOf(value.getClass());
        try
        {
            return Change.store(collection, name,
                StepValues.forSaving(account, value.getClass()).write(value, account.document(collection, name)));
        }
        catch (final Unreadable | IllegalArgumentException ex)
        {
            if (OldJarRule.THROWING_SAVES.holdsFor(value.getClass()))
            {
                throw ex;
            }
            if (WARNED.add(value.getClass().getName()))
            {
                System.err.println("muster: M1110 " + value.getClass().getSimpleName() + " is not saved: " +
                    JsonText.quoted(String.valueOf(ex.getMessage())));
            }
            // No document has this version, so the whole write is refused as malformed.
            return Change.store(collection, name, "").ifVersion(Change.ANY_VERSION - 1);
        }
    }
}
