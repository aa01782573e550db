package io.muster.game.runner;

import java.lang.reflect.Type;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Makes copies of a document's fields for steps of {@code upgrade}, and notices what the steps do with them. A step
 * redefines a field if it computes the field from that field's own value, for example in another unit. A step consumes
 * a field if it reads the field, and the record lacks it. All elements of a collection have the same path.
 */
final class WatchedFields
{
    /** True if an earlier version would misread the fields. */
    boolean isRedefined;

    private final Set<String> obsolete = new HashSet<>();
    private final Set<String> dropped = new HashSet<>();
    private final Set<String> doubles = new HashSet<>();
    private final Class<?> record;
    private final boolean isThorough;
    private boolean hasConsumed;
    private String lastWhole;

    /** @param isThorough false to notice only what 0.4 did, so that a jar of that release writes the same marks. */
    WatchedFields(final Class<?> record, final boolean isThorough)
    {
        this.record = record;
        this.isThorough = isThorough;
    }

    Object copyOf(final Object fields)
    {
        return copyOf(fields, record, "");
    }

    boolean hasConsumed()
    {
        return hasConsumed;
    }

    /** Returns the last copy, which lacks the consumed fields that no step has put back. */
    Object withoutConsumed(final Object fields)
    {
        dropped.addAll(obsolete);
        doubles.clear();
        return copyOf(fields);
    }

    /** Lets the steps read the last whole number as a Double from now on. False if no such number is left. */
    boolean widenLastNumber()
    {
        return lastWhole != null && doubles.add(lastWhole);
    }

    private Object copyOf(final Object tree, final Type type, final String path)
    {
        if (ConfigTypes.rawOf(type) == Optional.class)
        {
            return copyOf(tree, ConfigTypes.elementOf(type), path);
        }
        if (tree instanceof List<?> list)
        {
            final List<Object> copy =
                new ArrayList<>(list.stream().map((it) -> copyOf(it, ConfigTypes.elementOf(type), path)).toList());
            return isThorough ? new WatchedList(copy, path) : copy;
        }
        return tree instanceof Map<?, ?> members ? new WatchedMap(members, type, path) :
            isThorough && tree instanceof Number it && !(it instanceof Long) ? Double.valueOf(Json.print(it)) : tree;
    }

    private Object onRead(final Object value, final String path)
    {
        if (value instanceof Long whole && doubles.contains(path))
        {
            return whole.doubleValue();
        }
        lastWhole = value instanceof Long ? path : lastWhole;
        return value;
    }

    /** The members of a record or a map, in their order. A renamed field can be read by each of its names. */
    final class WatchedMap extends AbstractMap<Object, Object>
    {
        private final Map<Object, Object> fields = new LinkedHashMap<>();
        private final Set<Object> read = new HashSet<>();
        private final Type type;
        private final String path;

        /** Null unless the type is a record. */
        private final RecordForm form;

        private WatchedMap(final Map<?, ?> original, final Type type, final String path)
        {
            this.type = type;
            this.path = path;
            form = type instanceof Class<?> it && it.isRecord() ? JsonValues.formOf(it) : null;
            original.forEach((name, tree) -> fields.put(name, copyOf(tree, form == null ? ConfigTypes.elementOf(type) :
                form.types.getOrDefault(form.presentOf(name), Object.class), pathOf(name))));
            fields.keySet().removeIf((name) -> dropped.contains(pathOf(name)));
        }

        @Override
        public Object get(final Object name)
        {
            if (form != null && !form.names.containsKey(name))
            {
                hasConsumed = true;
                obsolete.add(pathOf(name));
                // A reader notices a missing field only in the outermost record.
                isRedefined |= isThorough && !path.isEmpty();
            }
            // A player may get the missing key of a map after a rollback.
            if (fields.containsKey(storedOf(name)) || isThorough && form == null)
            {
                read.add(storedOf(name));
            }
            return onRead(fields.get(storedOf(name)), pathOf(name));
        }

        @Override
        public boolean containsKey(final Object name)
        {
            if (isThorough && form != null && !form.names.containsKey(name))
            {
                get(name);
            }
            return fields.containsKey(storedOf(name));
        }

        @Override
        public Object remove(final Object name)
        {
            final Object old = get(name);
            fields.remove(fields.containsKey(name) ? name : storedOf(name));
            return old;
        }

        @Override
        public Object put(final Object name, final Object value)
        {
            isRedefined |= read.contains(storedOf(name));
            obsolete.remove(pathOf(name));
            // The newest name of a field counts, so the value must replace what that name has.
            fields.replace(storedOf(name), value);
            return fields.put(name, value);
        }

        @Override
        public Object putIfAbsent(final Object name, final Object value)
        {
            return !isThorough || fields.get(storedOf(name)) != null ?
                super.putIfAbsent(name, value) : put(name, value);
        }

        @Override
        public Object computeIfAbsent(final Object name, final Function<? super Object, ?> initial)
        {
            if (isThorough && fields.get(storedOf(name)) == null)
            {
                put(name, initial.apply(name));
            }
            return super.computeIfAbsent(name, initial);
        }

        @Override
        public void replaceAll(final BiFunction<? super Object, ? super Object, ?> change)
        {
            new ArrayList<>(fields.keySet()).forEach((name) -> put(name, change.apply(name, get(name))));
        }

        @Override
        public Set<Entry<Object, Object>> entrySet()
        {
            return !isThorough ? fields.entrySet() : new AbstractSet<>()
            {
                @Override
                public int size()
                {
                    return fields.size();
                }

                @Override
                public Iterator<Entry<Object, Object>> iterator()
                {
                    return new WatchedEntries();
                }
            };
        }

        private Object storedOf(final Object name)
        {
            final String newest = form == null ? null :
                Spellings.newestIn(fields, form.names.getOrDefault(name, List.of()));
            return newest == null ? name : newest;
        }

        private String pathOf(final Object name)
        {
            return path + "." + (ConfigTypes.rawOf(type) == Map.class ? "" : name);
        }

        private final class WatchedEntries implements Iterator<Entry<Object, Object>>
        {
            private final Iterator<Entry<Object, Object>> entries = fields.entrySet().iterator();

            @Override
            public boolean hasNext()
            {
                return entries.hasNext();
            }

            @Override
            @SuppressWarnings("serial")
            public Entry<Object, Object> next()
            {
                final Entry<Object, Object> entry = entries.next();
                read.add(entry.getKey());
                return new SimpleEntry<>(entry.getKey(), onRead(entry.getValue(), pathOf(entry.getKey())))
                {
                    @Override
                    public Object setValue(final Object value)
                    {
                        put(getKey(), value);
                        return super.setValue(value);
                    }
                };
            }

            @Override
            public void remove()
            {
                entries.remove();
            }
        }
    }

    /** A step that only adds elements, or only removes them, keeps the meaning of a list. */
    private final class WatchedList extends AbstractList<Object>
    {
        private final List<Object> elements;
        private final String path;
        private boolean hasAdded;
        private boolean hasRemoved;

        WatchedList(final List<Object> elements, final String path)
        {
            this.elements = elements;
            this.path = path;
        }

        @Override
        public int size()
        {
            return elements.size();
        }

        @Override
        public Object get(final int index)
        {
            return onRead(elements.get(index), path);
        }

        @Override
        public Object set(final int index, final Object value)
        {
            isRedefined |= !(value instanceof WatchedMap);
            return elements.set(index, value);
        }

        @Override
        public void add(final int index, final Object value)
        {
            hasAdded = true;
            isRedefined |= hasRemoved;
            elements.add(index, value);
        }

        @Override
        public Object remove(final int index)
        {
            hasRemoved = true;
            isRedefined |= hasAdded;
            return onRead(elements.remove(index), path);
        }
    }
}
