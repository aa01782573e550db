package io.muster.game.typed;

import io.muster.game.typed.Fields.Reader;
import io.muster.game.typed.Fields.Writer;

import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.SortedMap;
import java.util.SortedSet;

/** Copies maps, sets, entities and references, as {@link Fields} does the others. Only generated code calls it. */
public final class LargeFields
{
    private LargeFields()
    {
    }

    /** Writes the first elements of a collection as a list. */
    public static <T> void putAll(final Collection<T> all, final int size, final int[] slots, final int at,
        final int stride, final Writer<T> writer)
    {
        if (all instanceof List<T> list && all instanceof RandomAccess)
        {
            Fields.putList(list, size, slots, at, stride, writer);
        }
        else
        {
            put(all, size, all instanceof List<?> || all instanceof Deque<?> || all instanceof LinkedHashSet<?> ||
                all instanceof SortedSet<?> || all instanceof EnumSet<?>, slots, at, stride, writer);
        }
    }

    /** Writes the first entries of a map as a list. */
    public static <K, V> void putMap(final Map<K, V> map, final int size, final int[] slots, final int at,
        final int stride, final Writer<Map.Entry<K, V>> writer)
    {
        put(map.entrySet(), size, map instanceof LinkedHashMap<?, ?> || map instanceof SortedMap<?, ?> ||
            map instanceof EnumMap<?, ?>, slots, at, stride, writer);
    }

    /** The order of a hash table differs on a standby, so its elements are sorted by their slots. */
    private static <T> void put(final Collection<T> all, final int size, final boolean isOrdered, final int[] slots,
        final int at, final int stride, final Writer<T> writer)
    {
        final int count = isOrdered ? size : all.size();
        final int[] target = count > size ? new int[at + 1 + count * stride] : slots;
        int written = 0;
        for (final T element : all)
        {
            if (written == count)
            {
                break;
            }

            writer.write(element, target, at + 1 + written++ * stride);
        }

        if (!isOrdered)
        {
            sort(target, at + 1, stride, count);
            System.arraycopy(target, at + 1, slots, at + 1, size * stride);
        }

        slots[at] = size;
    }

    /** A Shell sort, which needs no memory and is quick for the nearly sorted keys of many tables. */
    private static void sort(final int[] slots, final int at, final int stride, final int count)
    {
        for (int gap = count; gap > 1;)
        {
            gap = Math.max(1, gap * 3 / 7);
            final int step = gap * stride;
            for (int i = gap; i < count; i++)
            {
                for (int low = at + i * stride - step; low >= at &&
                    Arrays.compare(slots, low, low + stride, slots, low + step, low + step + stride) > 0; low -= step)
                {
                    for (int slot = low; slot < low + stride; slot++)
                    {
                        final int value = slots[slot];
                        slots[slot] = slots[slot + step];
                        slots[slot + step] = value;
                    }
                }
            }
        }
    }

    /** Fills a collection, unless it cannot change. */
    public static <T, C extends Collection<T>> C getAll(
        final C into, final int[] slots, final int at, final int stride, final Reader<T> reader)
    {
        final List<T> elements = Fields.getList(null, slots, at, stride, reader);
        return changed(into, () ->
        {
            into.clear();
            into.addAll(elements);
        });
    }

    /** Fills a map, unless it cannot change. */
    public static <K, V, M extends Map<K, V>> M getMap(
        final M into, final int[] slots, final int at, final int stride, final Reader<Map.Entry<K, V>> reader)
    {
        final List<Map.Entry<K, V>> entries = Fields.getList(null, slots, at, stride, reader);
        return changed(into, () ->
        {
            into.clear();
            entries.forEach((entry) -> into.put(entry.getKey(), entry.getValue()));
        });
    }

    private static <T> T changed(final T target, final Runnable change)
    {
        try
        {
            change.run();
        }
        catch (final UnsupportedOperationException ignore)
        {
            // A collection such as that of Set.of, in a final field, has always the same elements.
        }

        return target;
    }

    /** Writes the entities in the first places, each between its id and its life. */
    public static <T> void putEntities(final Entities<T> entities, final int places, final int[] slots, final int at,
        final int stride, final Writer<T> writer)
    {
        Fields.putPlaces(entities, places, slots, at, stride, true, writer);
    }

    /** Fills the objects that keep their id and place, so that references to them hold in a second pass. */
    public static <T> Entities<T> getEntities(final Entities<T> into, final int[] slots, final int at, final int max,
        final int stride, final Reader<T> reader)
    {
        final Entities<T> entities = into == null ? new Entities<>() : into;
        for (int place = 0; place < entities.places(); place++)
        {
            if (place >= max || entities.idAt(place) != slots[at + place * (stride + 2)] - 1)
            {
                entities.remove(entities.idAt(place));
            }
        }

        for (int place = 0, slot = at; place < max; place++, slot += stride + 2)
        {
            if (slots[slot] != 0)
            {
                final int id = slots[slot] - 1;
                entities.putAt(place, id, reader.read(entities.get(id), slots, slot + 1), slots[slot + 1 + stride]);
            }
        }

        return entities;
    }

    /** Writes the id of an entity as an optional number. */
    public static void putReference(final Entities<?> entities, final Object entity, final int[] slots, final int at)
    {
        final int id = entities == null || entity == null ? -1 : entities.idOf(entity);
        if (id >= 0)
        {
            slots[at] = 1;
            slots[at + 1] = id;
        }
    }

    /** Returns the entity of a reference; null if there is none of that class. */
    public static <T> T getReference(final Entities<?> entities, final Class<T> type, final int[] slots, final int at)
    {
        final Object entity = entities == null || slots[at] == 0 ? null : entities.get(slots[at + 1]);
        return type.isInstance(entity) ? type.cast(entity) : null;
    }
}
