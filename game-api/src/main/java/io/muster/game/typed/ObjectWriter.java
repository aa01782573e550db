package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.runner.StateCheck;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.DirectBuffer;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes the objects of a state into a snapshot, for what its slots cannot keep: null, long texts, subclasses, objects
 * in several places, and hidden fields of any type. Equal states give equal bytes, since standbys compare their hashes.
 * <p>
 * A value is its {@link ObjectKind} and what is needed to create it. The contents of an object follow later, in the
 * order of a queue, so a long chain of objects needs no deep stack. Hash tables wait until that queue is empty. An
 * object that was written before is its number, and so is a class. The objects of the host have the first numbers.
 */
final class ObjectWriter
{
    /** Ending there keeps a game that leaks from holding up its worker. */
    private static final int BYTES_MAX = StateCheck.SNAPSHOT_BYTES_MAX;

    private final Map<Object, Integer> objects = new IdentityHashMap<>();
    private final Map<Class<?>, Integer> classes = new HashMap<>();

    /** Each object whose contents are due, followed by its kind and by the field of the game that has it. */
    private final Deque<Object> due = new ArrayDeque<>();
    private final Deque<Object> dueTables = new ArrayDeque<>();

    /** The numbers are boxed once, so that a snapshot of plain objects makes little garbage. */
    private final List<Integer> numbers = new ArrayList<>();
    private final Consumer<Object> numberer = this::number;
    private final RunWriter out;
    private final TypedGame<?> game;
    private final Constants constants;
    private final Fingerprints fingerprints = new Fingerprints(this::identityOf);
    private final boolean isFormat2;
    private final boolean copiesApiValues;
    private int count;
    /** True while a field of a value such as a Player is written. Nobody can change the collection behind its view. */
    private boolean isInApiValue;
    private int endMax;

    ObjectWriter(final RunWriter out, final TypedGame<?> game)
    {
        this.out = out;
        this.game = game;
        constants = game.constants();
        isFormat2 = game.type.shape().format() == 2;
        copiesApiValues = !OldInstanceRule.SHARED_API_VALUES.holdsFor(game.stage);
    }

    void writeState(final Object state)
    {
        objects.clear();
        classes.clear();
        due.clear();
        dueTables.clear();
        count = 0;
        endMax = out.end() + BYTES_MAX;
        game.visitHostObjects(numberer);
        number(state);
        putFields(state, null);
        while (out.end() <= endMax && (!due.isEmpty() || !dueTables.isEmpty()))
        {
            final Deque<Object> next = due.isEmpty() ? dueTables : due;
            final Object value = next.remove();
            final ObjectKind kind = (ObjectKind)next.remove();
            final Field field = (Field)next.remove();
            putContents(value, kind, field);
            if (out.end() > endMax)
            {
                Warnings.add(ObjectFields.nameOf(field), "takes the snapshot beyond 4 MiB, so the game cannot move" +
                    " and gets no new standby");
            }
        }
    }

    private void number(final Object value)
    {
        if (numbers.size() == count)
        {
            numbers.add(count);
        }
        if (!isCopied(value))
        {
            objects.put(value, numbers.get(count));
        }
        count++;
    }

    /**
     * True for a value of the API, and for its parts. They never change, and what they share depends on who has built
     * them: the host or a restore. So each use is written anew. Only a Player itself stays one object.
     */
    private boolean isCopied(final Object value)
    {
        return copiesApiValues && !(value instanceof Player) &&
            (isInApiValue || value instanceof Record && ObjectKind.isOfApi(value));
    }

    private void write(final Object value, final Field field)
    {
        final ObjectKind kind = value == null ? ObjectKind.NULL :
            objects.containsKey(value) && !isCopied(value) ? ObjectKind.EARLIER : kindOf(value, field);
        final Constants.Name constant = constantOf(value, kind, field);
        if (constant != null)
        {
            out.putByte(ObjectKind.STATIC.ordinal());
            putClass(constant.owner());
            putText(constant.field());
            putText(constant.key());
            number(value);
        }
        else if (kind == null || kind == ObjectKind.ENUM_MAP && keyTypeOf((Map<?, ?>)value, field) == null)
        {
            lose(field, value.getClass().isHidden() ?
                "has a lambda, which no snapshot can keep; use a class, or a static final field" :
                "has a " + value.getClass().getName() + ", which no snapshot can keep; use a class of the game");
            out.putByte(ObjectKind.NULL.ordinal());
        }
        else if (kind.hasContents() && !canKeep(ObjectKind.comparatorOf(value), field))
        {
            lose(field, "has a comparator that no snapshot can keep; put it into a static final field of the game");
            out.putByte(ObjectKind.NULL.ordinal());
        }
        else
        {
            if (kind.hasContents() && kind.compareTo(ObjectKind.LIST) >= 0 && !isInApiValue && ObjectKind.isView(value))
            {
                lose(field, "has a view of another collection, which no snapshot can keep; copy the view");
            }
            out.putByte(kind.ordinal());
            putHead(kind, value, field);
            enqueue(kind, value, field);
        }
    }

    /** The bytes are written all the same: a capture takes them, and copies compare their hashes. */
    private void lose(final Field field, final String problem)
    {
        final String name = ObjectFields.nameOf(field);
        Warnings.add(name, problem);
        game.snapshotLoss = game.snapshotLoss == null ? name + " " + problem : game.snapshotLoss;
    }

    /** A standby builds the values of the API with other collections than its primary, so these are plain copies. */
    private boolean isLevel7()
    {
        return game.isLevel7 && !isInApiValue;
    }

    private ObjectKind kindOf(final Object value, final Field field)
    {
        final ObjectKind kind =
            game.isLevel7 && Buffers.hasNativeAddress(value) ? null : ObjectKind.of(value, isLevel7());
        if (kind != ObjectKind.JDK_OBJECT && kind != ObjectKind.JDK_VALUE)
        {
            return kind;
        }

        final Object[] parts = JdkForm.of(value).parts().apply(value);
        return parts != null && Stream.of(parts).allMatch((it) -> canKeep(it, field)) ? kind :
            ObjectKind.ofCopy(value, true);
    }

    private Constants.Name constantOf(final Object value, final ObjectKind kind, final Field field)
    {
        final boolean mayBeStatic = kind == null || kind == ObjectKind.OBJECT || kind == ObjectKind.RECORD ||
            isLevel7() && kind.compareTo(ObjectKind.TEXT) >= 0 && kind != ObjectKind.CONSTANT;
        return mayBeStatic ? constants.nameOf(value, field.getDeclaringClass()) :
            kind.hasContents() ? constants.nameInConfig(value) : null;
    }

    private boolean canKeep(final Object value, final Field field)
    {
        if (value == null || objects.containsKey(value) || constants.nameOf(value, field.getDeclaringClass()) != null)
        {
            return true;
        }

        final ObjectKind kind = kindOf(value, field);
        return kind != null && (!isLevel7() || canKeep(ObjectKind.comparatorOf(value), field));
    }

    /** Returns the number of an object that was written, the name of a constant, or null. */
    private Object identityOf(final Object value)
    {
        final Constants.Name name = objects.containsKey(value) ? null : constants.nameOf(value, Object.class);
        return name == null ? objects.get(value) : name.owner().getName() + name.field() + name.key();
    }

    private void enqueue(final ObjectKind kind, final Object value, final Field field)
    {
        if (kind.hasIdentity(isFormat2))
        {
            number(value);
        }
        if (kind.hasContents())
        {
            final Deque<Object> queue = kind.isHashed() ? dueTables : due;
            queue.add(value);
            queue.add(kind);
            queue.add(field);
        }
    }

    private void putHead(final ObjectKind kind, final Object value, final Field field)
    {
        switch (kind)
        {
            case EARLIER -> out.putVarint(objects.get(value));
            case BOOLEAN -> out.putByte((Boolean)value ? 1 : 0);
            case CHAR -> out.putVarint((Character)value);
            case BYTE -> out.putByte((Byte)value);
            case SHORT, INT -> out.putVarint(((Number)value).intValue());
            case FLOAT -> out.putVarint(Float.floatToIntBits((Float)value));
            case LONG -> putLong((Long)value);
            case DOUBLE -> putLong(Double.doubleToLongBits((Double)value));
            case TEXT -> putText((String)value);
            case CONSTANT -> putClass(((Enum<?>)value).getDeclaringClass()).putVarint(((Enum<?>)value).ordinal());
            case OPTIONAL -> write(((Optional<?>)value).orElse(null), field);
            case BUFFER -> putBuffer((DirectBuffer)value);
            case RECORD, OBJECT -> putClass(value.getClass());
            case ARRAY -> putClass(value.getClass()).putVarint(Array.getLength(value));
            case TREE_MAP, TREE_SET, PRIORITY_QUEUE -> write(ObjectKind.comparatorOf(value), field);
            case ENUM_MAP -> putClass(keyTypeOf((Map<?, ?>)value, field));
            case ENUM_SET -> putClass(((EnumSet<?>)value).stream().<Enum<?>>map((it) -> it).findFirst()
                .orElseGet(() -> EnumSet.complementOf((EnumSet<?>)value).iterator().next()).getDeclaringClass());
            case JDK_VALUE, JDK_OBJECT -> putParts(JdkForm.of(value), value, field);
            default ->
            {
                // The kind says all.
            }
        }
    }

    private void putParts(final JdkForm form, final Object value, final Field field)
    {
        if (Buffers.losesItsMemory(value))
        {
            Warnings.add(ObjectFields.nameOf(field), "has a buffer on a ByteBuffer or on native memory, which is a" +
                " buffer on an array after a move or a takeover; wrap a byte[]");
        }

        final Object[] parts = form.parts().apply(value);
        out.putVarint(form.number()).putVarint(parts.length);
        for (int i = 0; i < parts.length && out.end() <= endMax; i++)
        {
            write(parts[i], field);
        }
    }

    private boolean keepsOrder(final Object table, final Field field)
    {
        if (HashTables.hasPlainKeys(table))
        {
            return true;
        }

        final boolean isStable = game.isLevel7 && HashTables.hasStableHashes(table);
        if (isStable && HashTables.hasTree(table))
        {
            Warnings.add(ObjectFields.nameOf(field), "has so many keys with like hashes that its order differs after" +
                " a move or a takeover; use a LinkedHashMap or a LinkedHashSet");
            return false;
        }

        return isStable;
    }

    private void putContents(final Object value, final ObjectKind kind, final Field field)
    {
        final boolean isSorted = kind.isHashed() && !(kind.hasCapacity() && keepsOrder(value, field));
        if (kind.hasCapacity())
        {
            if (!HashTables.isPlain(value))
            {
                // No table has the capacity 0, so that number announces a load factor.
                out.putVarint(0).putVarint(Float.floatToIntBits(HashTables.loadFactorOf(value)));
            }
            out.putVarint(HashTables.capacityOf(value));
        }

        if (kind == ObjectKind.RECORD || kind == ObjectKind.OBJECT)
        {
            if (game.isLevel7 && LibraryTables.losesKeys(value))
            {
                lose(field, "has a " + value.getClass().getName() + ". " + LibraryTables.ADVICE);
            }
            putFields(value, field);
        }
        else if (kind == ObjectKind.ARRAY)
        {
            putArray(value, field);
        }
        else if (value instanceof Entities<?> entities)
        {
            putEntities(entities, field);
        }
        else if (value instanceof Map<?, ?> map)
        {
            out.putVarint(map.size());
            inOrder(isSorted, map.entrySet(), true).forEach((entry) ->
            {
                write(((Map.Entry<?, ?>)entry).getKey(), field);
                write(((Map.Entry<?, ?>)entry).getValue(), field);
            });
        }
        else
        {
            out.putVarint(((Collection<?>)value).size());
            for (final Iterator<?> next = inOrder(isSorted, (Collection<?>)value, false).iterator();
                next.hasNext() && out.end() <= endMax;)
            {
                write(next.next(), field);
            }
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

    private void putBuffer(final DirectBuffer buffer)
    {
        out.putVarint(buffer.capacity());
        for (int i = 0; i < buffer.capacity(); i++)
        {
            out.putByte(buffer.getByte(i));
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

    /** @param outer the field that has the object, which a warning names in place of a field of the game API. */
    private void putFields(final Object owner, final Field outer)
    {
        final boolean isOfApi = ObjectKind.isOfApi(owner);
        for (final Field field : ObjectFields.of(owner.getClass()).fields())
        {
            try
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
                    isInApiValue = isOfApi;
                    write(field.get(owner), isOfApi ? outer : field);
                    isInApiValue = false;
                }
            }
            catch (final IllegalAccessException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    }

    private void putArray(final Object array, final Field field)
    {
        final ObjectKind kind = ObjectKind.ofElements(array);
        for (int i = 0; i < Array.getLength(array) && out.end() <= endMax; i++)
        {
            if (array instanceof int[] ints)
            {
                out.putVarint(ints[i]);
            }
            else if (kind != null)
            {
                putHead(kind, Array.get(array, i), field);
            }
            else
            {
                write(((Object[])array)[i], field);
            }
        }
    }

    private void putEntities(final Entities<?> entities, final Field field)
    {
        final int places = Fields.placesOf(entities);
        out.putVarint(isFormat2 ? entities.births() : 0).putVarint(places);
        for (int place = 0; place < places; place++)
        {
            out.putVarint(entities.idAt(place) + 1);
            if (entities.idAt(place) >= 0)
            {
                out.putVarint(isFormat2 ? entities.lifeAt(place) : 0);
                write(entities.at(place), field);
            }
        }
    }

    /** Below feature level 7, only its field may tell the class of the keys of an empty EnumMap. */
    private Class<?> keyTypeOf(final Map<?, ?> map, final Field field)
    {
        return game.isLevel7 ? (Class<?>)JdkFields.get(map, "keyType") :
            !map.isEmpty() ? ((Enum<?>)map.keySet().iterator().next()).getDeclaringClass() :
            field.getGenericType() instanceof ParameterizedType declared &&
            declared.getActualTypeArguments()[0] instanceof Class<?> key && key.isEnum() ? key : null;
    }

    /**
     * The order of some hash tables depends on addresses, so a copy has another order, and they are sorted. Keys that
     * were written before have their number. Other keys have their fingerprint, or below feature level 7 their text.
     */
    private Iterable<?> inOrder(final boolean isSorted, final Collection<?> all, final boolean areEntries)
    {
        final Stream<Map.Entry<String, Optional<?>>> keyed = !isSorted ? null : all.stream().map((it) ->
        {
            final Object key = areEntries ? ((Map.Entry<?, ?>)it).getKey() : it;
            final String text = objects.containsKey(key) ? "#" + objects.get(key) : !game.isLevel7 ? "" + key :
                fingerprints.of(key) + " " + (areEntries ? fingerprints.of(((Map.Entry<?, ?>)it).getValue()) : 0);
            return Map.entry(text, Optional.ofNullable(it));
        });
        return keyed == null ? all :
            keyed.sorted(Comparator.comparing(Map.Entry::getKey)).map((it) -> it.getValue().orElse(null)).toList();
    }
}
