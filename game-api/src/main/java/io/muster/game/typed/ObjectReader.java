package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads what an {@link ObjectWriter} has written. */
final class ObjectReader
{
    private final List<Object> objects = new ArrayList<>();
    private final List<Class<?>> classes = new ArrayList<>();
    private final Set<Object> filled = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> due = new ArrayDeque<>();
    private final Deque<Object> dueTables = new ArrayDeque<>();

    /** Sets and maps hash or compare their keys, so they are filled last, and the inner ones first. */
    private final Deque<Runnable> insertions = new ArrayDeque<>();
    private final RunReader in;
    private final ClassLoader loader;
    private final boolean isFormat2;

    ObjectReader(final RunReader in, final TypedGame<?> game)
    {
        this.in = in;
        loader = game.getClass().getClassLoader();
        isFormat2 = game.type.shape().format() == 2;
        game.visitHostObjects(objects::add);
    }

    /** Fills a state. The objects in its final fields stay, since the game may have kept them at its start. */
    void readInto(final Object state)
    {
        try
        {
            objects.add(state);
            filled.add(state);
            for (due.add(state); !in.isMalformed() && (!due.isEmpty() || !dueTables.isEmpty());)
            {
                getContents((due.isEmpty() ? dueTables : due).remove());
            }
            if (in.isMalformed())
            {
                throw new IllegalArgumentException("the snapshot is cut off, as one beyond 4 MiB is");
            }
            insertions.forEach(Runnable::run);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException("the snapshot has objects that this version of the game lacks", ex);
        }
    }

    /** @param old is returned, and filled later, if it has the right class; may be null. */
    private Object read(final Object old) throws ReflectiveOperationException
    {
        final ObjectKind kind = ObjectKind.values()[in.getByte()];
        final Object created = create(kind);
        final boolean isKept = old != null && kind.hasContents() && kind != ObjectKind.RECORD &&
            old.getClass() == created.getClass() && kind == ObjectKind.of(old) &&
            ObjectKind.comparatorOf(old) == ObjectKind.comparatorOf(created) &&
            (kind != ObjectKind.ARRAY || Array.getLength(old) == Array.getLength(created)) && filled.add(old);
        final Object value = isKept ? old : created;
        if (kind.hasIdentity(isFormat2))
        {
            objects.add(value);
        }
        if (kind.hasContents())
        {
            (kind.isHashed() ? dueTables : due).add(value);
        }
        return value;
    }

    @SuppressWarnings({ "unchecked", "rawtypes" })
    private Object create(final ObjectKind kind) throws ReflectiveOperationException
    {
        return switch (kind)
        {
            case NULL -> null;
            case EARLIER -> objects.get(in.getVarint());
            case BOOLEAN -> in.getByte() != 0;
            case BYTE -> (byte)in.getByte();
            case SHORT -> (short)in.getVarint();
            case CHAR -> (char)in.getVarint();
            case INT -> in.getVarint();
            case LONG -> getLong();
            case FLOAT -> Float.intBitsToFloat(in.getVarint());
            case DOUBLE -> Double.longBitsToDouble(getLong());
            case TEXT -> getText();
            case CONSTANT -> readClass().getEnumConstants()[in.getVarint()];
            case OPTIONAL -> Optional.ofNullable(read(null));
            case STATIC -> new Constants.Name(readClass(), getText(), getText()).value();
            case BUFFER -> getBuffer();
            case RECORD, OBJECT -> ObjectFields.create(readClass());
            case ARRAY -> Array.newInstance(readClass().getComponentType(), in.getVarint());
            case ENUM_MAP -> new EnumMap(readClass());
            case ENUM_SET -> EnumSet.noneOf((Class)readClass());
            case TREE_MAP -> new TreeMap((Comparator)read(null));
            case TREE_SET -> new TreeSet((Comparator)read(null));
            case PRIORITY_QUEUE -> new PriorityQueue((Comparator)read(null));
            default -> kind.newCollection();
        };
    }

    @SuppressWarnings("unchecked")
    private void getContents(final Object object) throws ReflectiveOperationException
    {
        if (ObjectKind.of(object).hasCapacity())
        {
            HashTables.setCapacity(object, in.getVarint());
        }

        if (object.getClass().isArray())
        {
            final ObjectKind kind = ObjectKind.ofElements(object);
            for (int i = 0; i < Array.getLength(object); i++)
            {
                Array.set(object, i, kind == null ? read(null) : create(kind));
            }
        }
        else if (object instanceof Entities<?>)
        {
            getEntities((Entities<Object>)object);
        }
        else if (ObjectFields.of(object.getClass()) != null)
        {
            for (final Field field : ObjectFields.of(object.getClass()).fields())
            {
                final boolean isFinal = Modifier.isFinal(field.getModifiers()) && !field.getType().isPrimitive();
                final Object value = read(isFinal ? field.get(object) : null);
                if (!in.isMalformed())
                {
                    ObjectFields.set(field, object, value);
                }
            }
        }
        else if (object instanceof Map<?, ?>)
        {
            getMap((Map<Object, Object>)object);
        }
        else
        {
            final Collection<Object> all = (Collection<Object>)object;
            final List<Object> elements = getValues(in.getVarint());
            all.clear();
            if (all instanceof List<?> || all instanceof Deque<?>)
            {
                all.addAll(elements);
            }
            else
            {
                insertions.push(() -> all.addAll(elements));
            }
        }
    }

    private void getMap(final Map<Object, Object> map) throws ReflectiveOperationException
    {
        final List<Object> values = getValues(2 * in.getVarint());
        map.clear();
        insertions.push(() ->
        {
            for (int i = 0; i < values.size(); i += 2)
            {
                map.put(values.get(i), values.get(i + 1));
            }
        });
    }

    private List<Object> getValues(final int count) throws ReflectiveOperationException
    {
        final List<Object> values = new ArrayList<>();
        while (values.size() < count && !in.isMalformed())
        {
            values.add(read(null));
        }
        return values;
    }

    private void getEntities(final Entities<Object> entities) throws ReflectiveOperationException
    {
        entities.clear();
        entities.restoreBirths(in.getVarint());
        for (int place = 0, places = in.getVarint(); place < places; place++)
        {
            final int id = in.getVarint() - 1;
            final int life = id < 0 ? 0 : in.getVarint();
            final Object entity = id < 0 ? null : read(null);
            if (entity != null)
            {
                entities.putAt(place, id, entity, life);
            }
        }
    }

    private long getLong()
    {
        return Integer.toUnsignedLong(in.getVarint()) | (long)in.getVarint() << Integer.SIZE;
    }

    private String getText()
    {
        final StringBuilder text = new StringBuilder();
        for (int left = in.getVarint(); left > 0 && !in.isMalformed(); left--)
        {
            text.append((char)in.getVarint());
        }
        return text.toString();
    }

    private Object getBuffer()
    {
        final byte[] bytes = new byte[in.getVarint()];
        for (int i = 0; i < bytes.length; i++)
        {
            bytes[i] = (byte)in.getByte();
        }
        return new UnsafeBuffer(bytes);
    }

    private Class<?> readClass() throws ClassNotFoundException
    {
        final int number = in.getVarint();
        if (number == classes.size())
        {
            classes.add(Class.forName(getText(), false, loader));
        }
        return classes.get(number);
    }
}
