package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.Saved;
import io.muster.game.old.OldJarRule;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Brings a document to the version of its {@link Saved} record, and marks which earlier versions can still read it. */
final class UpgradeSteps
{
    private static final String VERSION = "$version";

    /** The oldest version that gives the fields the same meaning. Absent if every version does. */
    private static final String SINCE = "$since";

    /** The version after which the steps have only added fields. */
    private static final String ADDS = "$adds";

    static final List<String> MARKS = List.of(VERSION, SINCE, ADDS);

    private UpgradeSteps()
    {
    }

    /** Returns the fields of a document with their present names, at the version of a record or a later version. */
    static Map<String, Object> fieldsOf(final Class<?> record, final Document document)
    {
        final long version = versionOf(record);
        final Object tree = document == null ? Map.of(VERSION, version) : Json.parse("line", document.text());
        if (!(tree instanceof Map<?, ?> map) || !(map.get(VERSION) == null || map.get(VERSION) instanceof Long))
        {
            throw new IllegalArgumentException("it is no object with a number as " + VERSION);
        }
        final long stored = Math.max(1, (Long)JsonValues.membersOf(map).getOrDefault(VERSION, 1L));
        final Map<String, Object> fields = JsonValues.membersOf(
            Spellings.present(stored < version ? upgraded(record, map, (int)stored) : map, record));
        final Set<String> known = JsonValues.formOf(record).types.keySet();
        if (stored < version)
        {
            fields.keySet().removeIf(
                (name) -> OldJarRule.PLAIN_UPGRADES.holdsFor(record) ? !known.contains(name) : MARKS.contains(name));
        }
        else if (fields.get(SINCE) instanceof Long since && since > version)
        {
            throw new IllegalArgumentException("its version " + since + " has changed the meaning of a field");
        }
        else if (stored > version && !fields.keySet().containsAll(known) &&
            !(fields.get(ADDS) instanceof Long adds && adds <= version))
        {
            // The later version may have renamed a field. It would not see what this version saves there.
            throw new IllegalArgumentException("its version " + stored + " lacks a field of version " + version);
        }
        fields.put(VERSION, Math.max(stored, version));
        return fields;
    }

    /** True if the fields are of a later version than a record. */
    static boolean isLater(final Class<?> record, final Map<?, ?> fields)
    {
        return fields.get(VERSION) instanceof Long stored && stored > versionOf(record);
    }

    private static Object upgraded(final Class<?> record, final Map<?, ?> stored, final int from)
    {
        if (!OldJarRule.PLAIN_UPGRADES.holdsFor(record) ||
            ConfigTypes.recordsIn(record).stream().anyMatch((it) -> JsonValues.formOf(it).hasFormerNames()))
        {
            return upgradedUnderWatch(record, stored, from);
        }
        try
        {
            final Map<String, Object> fields = JsonValues.membersOf(plain(stored));
            IntStream.range(from, versionOf(record)).forEach((step) -> run(record, step, fields));
            fields.keySet().removeIf((it) -> !JsonValues.formOf(record).types.containsKey(it));
            return plain(fields);
        }
        catch (final ClassCastException ex)
        {
            return upgradedUnderWatch(record, stored, from);
        }
    }

    /**
     * A document may have the double 2.0 as 2, and the record that has written it is gone. So if a cast fails, the
     * steps begin again, and get the whole number that they have read last as a Double.
     */
    private static Object upgradedUnderWatch(final Class<?> record, final Map<?, ?> stored, final int from)
    {
        final WatchedFields watch = new WatchedFields(record, true);
        ClassCastException first = null;
        do
        {
            try
            {
                Object fields = stored;
                for (int step = from; step < versionOf(record); step++)
                {
                    fields = plain(run(record, step, watch.copyOf(fields)));
                }
                return plain(watch.withoutConsumed(fields));
            }
            catch (final ClassCastException ex)
            {
                first = first == null ? ex : first;
            }
        }
        while (watch.widenLastNumber());
        throw first;
    }

    /** Returns a copy. A step may have put an Integer, a constant or a record into the tree. */
    private static Object plain(final Object tree)
    {
        if (tree instanceof Map<?, ?> members)
        {
            final Map<Object, Object> copy = new LinkedHashMap<>();
            (members instanceof LinkedHashMap || members instanceof WatchedFields.WatchedMap ?
                members : new TreeMap<>(members)).forEach((name, member) -> copy.put(plain(name), plain(member)));
            return copy;
        }
        return tree instanceof List<?> list ? new ArrayList<>(list.stream().map(UpgradeSteps::plain).toList()) :
            tree == null ? null : JsonValues.treeOf(tree);
    }

    /** Adds the marks to the fields of a document. The newest step counts, and a mark stays until the next step. */
    static void mark(final Class<?> record, final Map<String, Object> fields)
    {
        long adds = 1;
        for (int from = versionOf(record) - 1; from > 0 && !(fields.get(SINCE) instanceof Long it && it > from); from--)
        {
            final WatchedFields watch = trial(record, from, fields);
            adds = watch.hasConsumed() ? Math.max(adds, from + 1L) : adds;
            if (watch.isRedefined && (!OldJarRule.DOCUMENTS_OF_0_4.holdsFor(record) || !fields.containsKey(SINCE)))
            {
                fields.put(SINCE, from + 1L);
            }
        }
        if (!OldJarRule.PLAIN_UPGRADES.holdsFor(record) && versionOf(record) > 1 && !isLater(record, fields))
        {
            fields.put(ADDS, adds);
        }
    }

    /**
     * Tries a step on a copy, since the document of a new player has passed no step. The step also gets a sample in
     * which nothing is empty, because after a rollback the earlier version would fill an empty list in its own unit.
     */
    private static WatchedFields trial(final Class<?> record, final int from, final Object fields)
    {
        final boolean isThorough = !OldJarRule.DOCUMENTS_OF_0_4.holdsFor(record);
        final WatchedFields watch = new WatchedFields(record, isThorough);
        for (final Object tree : isThorough ? List.of(fields, sampleOf(record, Set.of())) : List.of(fields))
        {
            try
            {
                run(record, from, watch.copyOf(tree));
            }
            catch (final RuntimeException ex)
            {
                // The step expects a field that is gone, which the watch has seen, or a field with another type.
                watch.isRedefined |= isThorough && ex instanceof ClassCastException;
            }
        }
        return watch;
    }

    /** Returns null for a record inside itself. */
    private static Object sampleOf(final Type type, final Set<Class<?>> open)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw.isRecord() && !open.contains(raw))
        {
            final Set<Class<?>> inner = Stream.concat(open.stream(), Stream.of(raw)).collect(Collectors.toSet());
            final RecordForm form = JsonValues.formOf(raw);
            final Map<String, Object> members = new LinkedHashMap<>();
            form.types.forEach((name, it) -> members.put(form.names.get(name).get(0), sampleOf(it, inner)));
            return members;
        }
        if (type instanceof ParameterizedType)
        {
            final Object element = sampleOf(ConfigTypes.elementOf(type), open);
            return raw == List.class ? Stream.ofNullable(element).toList() : raw == Optional.class ? element :
                element == null ? Map.of() : Collections.singletonMap(sampleOf(ConfigTypes.keyOf(type), open), element);
        }
        if (raw.isRecord() || raw.isEnum())
        {
            return Stream.ofNullable(raw.getEnumConstants()).flatMap(Stream::of).map(JsonValues::treeOf).findFirst()
                .orElse(null);
        }
        return raw == String.class ? "1" : raw == boolean.class || raw == Boolean.class ? (Object)true :
            JsonValues.treeOf(JsonValues.LENIENT.valueOf(1L, raw, ""));
    }

    private static Object run(final Class<?> record, final int from, final Object fields)
    {
        Reflection.call(() -> JsonValues.formOf(record).upgrade.invoke(null, from, fields));
        return fields;
    }

    private static int versionOf(final Class<?> record)
    {
        return record.getAnnotation(Saved.class).version();
    }
}
