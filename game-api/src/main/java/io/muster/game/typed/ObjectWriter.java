package io.muster.game.typed;

import io.muster.game.typed.wire.RunWriter;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the objects of a state into a snapshot, for what its slots cannot keep: null, long texts, subclasses, objects
 * in several places, and hidden fields of any type. Equal states give equal bytes, since standbys compare their hashes.
 * <p>
 * A value is its {@link ObjectKind} and its contents. An object that was written before is its number, and so is a
 * class. The game and its stage have the first two numbers, since an object of an inner class refers to its game.
 */
final class ObjectWriter
{
    private final Map<Object, Integer> objects = new IdentityHashMap<>();
    private final Map<Class<?>, Integer> classes = new HashMap<>();
    /** The numbers are boxed once, so that a snapshot of plain objects makes little garbage. */
    private final List<Integer> numbers = new ArrayList<>();
    private final RunWriter out;
    private final TypedGame<?> game;
    private final boolean hasLives;

    ObjectWriter(final RunWriter out, final TypedGame<?> game)
    {
        this.out = out;
        this.game = game;
        hasLives = game.type.shape().format() == 2;
    }

    void writeState(final Object state)
    {
        objects.clear();
        classes.clear();
        number(game);
        number(game.stage);
        write(state, null);
    }

    private void number(final Object value)
    {
        if (numbers.size() == objects.size())
        {
            numbers.add(objects.size());
        }
        objects.put(value, numbers.get(objects.size()));
    }

    /** @param field that has the value or its collection, for a warning; null for the state. */
    private void write(final Object value, final Field field)
    {
        final ObjectKind kind = value == null ? ObjectKind.NULL :
            objects.containsKey(value) ? ObjectKind.EARLIER : ObjectKind.of(value);
        if (kind == null || kind == ObjectKind.ENUM_MAP && keyTypeOf((Map<?, ?>)value, field) == null)
        {
            Warnings.add(ObjectFields.nameOf(field), "has a " + value.getClass().getName() + ", which no snapshot" +
                " can keep; it is null after a move or a takeover");
            out.putByte(ObjectKind.NULL.ordinal());
            return;
        }

        out.putByte(kind.ordinal());
        if (kind.hasIdentity())
        {
            number(value);
        }
        if (value != null)
        {
            putContents(kind, value, field);
        }
    }

    private void putContents(final ObjectKind kind, final Object value, final Field field)
    {
        switch (kind)
        {
            case EARLIER -> out.putVarint(objects.get(value));
            case BOOLEAN -> out.putByte((Boolean)value ? 1 : 0);
            case CHAR -> out.putVarint((Character)value);
            case BYTE, SHORT, INT -> out.putVarint(((Number)value).intValue());
            case FLOAT -> out.putVarint(Float.floatToIntBits((Float)value));
            case LONG -> putLong((Long)value);
            case DOUBLE -> putLong(Double.doubleToLongBits((Double)value));
            case TEXT -> putText((String)value);
            case CONSTANT -> putClass(((Enum<?>)value).getDeclaringClass()).putVarint(((Enum<?>)value).ordinal());
            case OPTIONAL -> write(((Optional<?>)value).orElse(null), field);
            case RECORD, OBJECT -> putFields(value);
            case ARRAY -> putArray(value, field);
            case ENTITIES -> putEntities((Entities<?>)value, field);
            case MAP, HASH_MAP, TREE_MAP, ENUM_MAP -> putMap(kind, (Map<?, ?>)value, field);
            default -> putElements(kind, (Collection<?>)value, field);
        }
    }

    private void putLong(final long value)
    {
        out.putVarint((int)value).putVarint((int)(value >>> Integer.SIZE));
    }

    private void putText(final String text)
    {
        out.putVarint(text.length());
        for (int i = 0; i < text.length(); i++)
        {
            out.putVarint(text.charAt(i));
        }
    }

    private RunWriter putClass(final Class<?> type)
    {
        final boolean isNew = classes.putIfAbsent(type, classes.size()) == null;
        out.putVarint(classes.get(type));
        if (isNew)
        {
            putText(type.getName());
        }
        return out;
    }

    private void putFields(final Object owner)
    {
        putClass(owner.getClass());
        for (final Field field : ObjectFields.of(owner.getClass()).fields())
        {
            try
            {
                putField(field, owner);
            }
            catch (final IllegalAccessException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    }

    private void putField(final Field field, final Object owner) throws IllegalAccessException
    {
        if (field.getType() == int.class)
        {
            out.putByte(ObjectKind.INT.ordinal()).putVarint(field.getInt(owner));
        }
        else if (field.getType() == float.class)
        {
            out.putByte(ObjectKind.FLOAT.ordinal()).putVarint(Float.floatToIntBits(field.getFloat(owner)));
        }
        else
        {
            write(field.get(owner), field);
        }
    }

    private void putArray(final Object array, final Field field)
    {
        putClass(array.getClass()).putVarint(Array.getLength(array));
        for (int i = 0; i < Array.getLength(array); i++)
        {
            if (array instanceof int[] ints)
            {
                out.putByte(ObjectKind.INT.ordinal()).putVarint(ints[i]);
            }
            else
            {
                write(Array.get(array, i), field);
            }
        }
    }

    private void putEntities(final Entities<?> entities, final Field field)
    {
        final int places = Fields.placesOf(entities);
        if (hasLives)
        {
            out.putVarint(entities.births());
        }
        out.putVarint(places);
        for (int place = 0; place < places; place++)
        {
            out.putVarint(entities.idAt(place) + 1);
            if (hasLives && entities.idAt(place) >= 0)
            {
                out.putVarint(entities.lifeAt(place));
            }
            write(entities.at(place), field);
        }
    }

    private void putElements(final ObjectKind kind, final Collection<?> elements, final Field field)
    {
        if (elements instanceof EnumSet<?> some)
        {
            final EnumSet<?> others = EnumSet.complementOf(some);
            putClass((some.isEmpty() ? others : some).iterator().next().getDeclaringClass());
        }
        out.putVarint(elements.size());
        inOrder(kind, elements).forEach((element) -> write(element, field));
    }

    private void putMap(final ObjectKind kind, final Map<?, ?> map, final Field field)
    {
        if (map instanceof EnumMap<?, ?>)
        {
            putClass(keyTypeOf(map, field));
        }
        out.putVarint(map.size());
        // The entries are copied, since a lookup changes a map that has the order of its accesses.
        final Map<Object, Object> values = new HashMap<>(map);
        inOrder(kind, map.keySet()).forEach((key) ->
        {
            write(key, field);
            write(values.get(key), field);
        });
    }

    /** An empty EnumMap does not tell the class of its keys, but its field may. */
    private static Class<?> keyTypeOf(final Map<?, ?> map, final Field field)
    {
        return !map.isEmpty() ? ((Enum<?>)map.keySet().iterator().next()).getDeclaringClass() :
            field.getGenericType() instanceof ParameterizedType declared &&
            declared.getActualTypeArguments()[0] instanceof Class<?> key && key.isEnum() ? key : null;
    }

    /**
     * The order of a hash table depends on its history and on addresses, so a copy has another order. Keys that were
     * written before have their number, and values have their text.
     */
    private Stream<?> inOrder(final ObjectKind kind, final Collection<?> keys)
    {
        return kind != ObjectKind.HASH_SET && kind != ObjectKind.HASH_MAP ? keys.stream() : keys.stream()
            .map((key) -> Map.entry(objects.containsKey(key) ? "#" + objects.get(key) : String.valueOf(key),
                Optional.ofNullable(key)))
            .sorted(Comparator.comparing(Map.Entry::getKey)).toList().stream().map((it) -> it.getValue().orElse(null));
    }
}
