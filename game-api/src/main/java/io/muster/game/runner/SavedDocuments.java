package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.Saved;

import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Reads and writes the documents of {@link Saved} records. Any thread may call it. */
public final class SavedDocuments
{
    private static final String VERSION = "$version";
    /** The oldest version that gives the fields the same meaning. Absent if every version does. */
    private static final String SINCE = "$since";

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

        Unreadable(final Document document, final RuntimeException cause)
        {
            super("the document " + document.collection() + "/" + document.name() + " cannot be read: " +
                cause.getMessage(), cause);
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
        return name;
    }

    /** Returns the value of a document, or the defaults for null. @throws Unreadable if the document does not fit. */
    public static <T> T read(final Class<T> record, final Document document)
    {
        final String path = collectionOf(record);
        try
        {
            return record.cast(JsonValues.LENIENT.valueOf(fieldsOf(record, document), record, path));
        }
        catch (final RuntimeException ex)
        {
            throw document == null ? ex : new Unreadable(document, ex);
        }
    }

    /** Returns the fields of a document at the version of a record, or at a later version. */
    @SuppressWarnings("unchecked")
    private static Map<String, Object> fieldsOf(final Class<?> record, final Document document)
    {
        final int version = record.getAnnotation(Saved.class).version();
        final Object tree = document == null ? new LinkedHashMap<>(Map.of(VERSION, (long)version)) :
            Json.parse("line", document.text());
        if (!(tree instanceof Map<?, ?> map) || !(map.get(VERSION) == null || map.get(VERSION) instanceof Long))
        {
            throw new IllegalArgumentException("it is no object with a number as " + VERSION);
        }
        final Map<String, Object> fields = (Map<String, Object>)map;
        final long stored = Math.max(1, (Long)fields.getOrDefault(VERSION, 1L));
        for (long from = stored; from < version; from++)
        {
            final Object[] arguments = { (int)from, fields };
            Reflection.call(() -> JsonValues.formOf(record).upgrade.invoke(null, arguments));
        }
        final Set<String> known = JsonValues.formOf(record).types.keySet();
        if (stored < version)
        {
            fields.keySet().retainAll(known);
        }
        else if (fields.get(SINCE) instanceof Long since && since > version)
        {
            throw new IllegalArgumentException("its version " + since + " has changed the meaning of a field");
        }
        else if (stored > version && !fields.keySet().containsAll(known))
        {
            // The later version has renamed a field. It would not see what this version saves there.
            throw new IllegalArgumentException("its version " + stored + " lacks a field of version " + version);
        }
        fields.put(VERSION, Math.max(stored, version));
        return stored < version ? (Map<String, Object>)plain(fields) : fields;
    }

    /** A step may have put an Integer, a constant or a record into the tree. */
    private static Object plain(final Object tree)
    {
        if (tree instanceof Map<?, ?> members)
        {
            final Map<Object, Object> copy = new LinkedHashMap<>();
            (members instanceof LinkedHashMap ? members : new TreeMap<>(members))
                .forEach((name, member) -> copy.put(plain(name), plain(member)));
            return copy;
        }
        return tree instanceof List<?> list ? list.stream().map(SavedDocuments::plain).toList() :
            tree == null ? null : JsonValues.treeOf(tree);
    }

    /** Returns the text for a value, with the fields of the replaced document that its record lacks. */
    public static String write(final Record value, final Document replaced)
    {
        read(value.getClass(), replaced);
        final Map<Object, Object> fields = new LinkedHashMap<>(
            (Map<?, ?>)merged(JsonValues.treeOf(value), fieldsOf(value.getClass(), replaced), value.getClass()));
        // The newest step that changes a meaning counts, and a mark stays until the next step.
        for (int from = value.getClass().getAnnotation(Saved.class).version() - 1;
            from > 0 && !fields.containsKey(SINCE); from--)
        {
            if (redefines(value.getClass(), from, fields))
            {
                fields.put(SINCE, from + 1L);
            }
        }
        return Json.print(fields);
    }

    /** Tries a step on a copy, since the document of a new player has passed no step. */
    private static boolean redefines(final Class<?> record, final int from, final Map<?, ?> fields)
    {
        final AtomicBoolean isRedefined = new AtomicBoolean();
        final Object[] arguments = { from, new WatchedFields(fields, () -> isRedefined.set(true)) };
        try
        {
            Reflection.call(() -> JsonValues.formOf(record).upgrade.invoke(null, arguments));
        }
        catch (final RuntimeException ex)
        {
            // The step expects a field that is gone or has another type, for which older versions refuse the document.
            return isRedefined.get();
        }
        return isRedefined.get();
    }

    private static Object merged(final Object fresh, final Object old, final Type type)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw == Optional.class)
        {
            return merged(fresh, old, ConfigTypes.elementOf(type));
        }
        if (fresh instanceof List<?> list && old instanceof List<?> oldList)
        {
            return mergedLists(list, oldList, ConfigTypes.elementOf(type));
        }
        if (!(fresh instanceof Map<?, ?> members) || !(old instanceof Map<?, ?> oldMembers))
        {
            return fresh;
        }
        final Map<String, Type> known = raw.isRecord() ? JsonValues.formOf(raw).types : null;
        final Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach((name, tree) -> all.put(name,
            merged(tree, oldMembers.get(name), known == null ? ConfigTypes.elementOf(type) : known.get(name))));
        oldMembers.keySet().stream().filter((name) -> known != null && !known.containsKey(name))
            .forEach((name) -> all.put(name, oldMembers.get(name)));
        return all;
    }

    /** An element continues an equal old element. A changed element continues the old element of its place. */
    private static List<Object> mergedLists(final List<?> fresh, final List<?> old, final Type type)
    {
        final Map<Object, Deque<Integer>> places = new HashMap<>();
        for (int i = 0; i < old.size(); i++)
        {
            places.computeIfAbsent(JsonValues.treeOf(JsonValues.LENIENT.valueOf(old.get(i), type, "")),
                (tree) -> new ArrayDeque<>()).add(i);
        }
        final List<Integer> equal =
            fresh.stream().map((it) -> places.getOrDefault(it, new ArrayDeque<>()).poll()).toList();
        final Set<Integer> continued = new HashSet<>(equal);
        final List<Object> all = new ArrayList<>();
        for (int i = 0; i < fresh.size(); i++)
        {
            final boolean isChanged = fresh.size() == old.size() && !continued.contains(i);
            all.add(merged(fresh.get(i), equal.get(i) != null ? old.get(equal.get(i)) : isChanged ? old.get(i) : null,
                type));
        }
        return all;
    }
}
