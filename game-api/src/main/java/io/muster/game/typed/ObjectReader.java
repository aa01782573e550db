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

/** Reads what an {@link ObjectWriter} has written. Texts are interned, so that a literal is itself again. */
final class ObjectReader
{
    private final List<Object> objects = new ArrayList<>();
    private final List<Class<?>> classes = new ArrayList<>();
    private final Set<Object> filled = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Unfilled> due = new ArrayDeque<>();
    private final Deque<Unfilled> dueTables = new ArrayDeque<>();
    private final List<Object> ofJdk = new ArrayList<>();

    /** Sets and maps hash or compare their keys, so they are filled last, and the inner ones first. */
    private final Deque<Runnable> insertions = new ArrayDeque<>();
    private final RunReader in;
    private final ClassLoader loader;
    private final Constants constants;
    private final boolean isFormat2;
    private final boolean isLevel7;

    /** An object whose contents follow. */
    private record Unfilled(Object object, ObjectKind kind)
    {
    }

    ObjectReader(final RunReader in, final TypedGame<?> game)
    {
        this.in = in;
        loader = game.getClass().getClassLoader();
        constants = game.constants();
        isFormat2 = game.type.shape().format() == 2;
        isLevel7 = game.isLevel7;
        game.visitHostObjects(objects::add);
        filled.addAll(objects);
    }

    /** Fills a state. The objects in its final fields stay, since the game may have kept them at its start. */
    void readInto(final Object state)
    {
        try
        {
            objects.add(state);
            filled.add(state);
            due.add(new Unfilled(state, ObjectKind.OBJECT));
            while (!in.isMalformed() && (!due.isEmpty() || !dueTables.isEmpty()))
            {
                final Unfilled next = (due.isEmpty() ? dueTables : due).remove();
                getContents(next.object, next.kind);
            }
            if (in.isMalformed())
            {
                throw cutOff();
            }
            ofJdk.forEach(JdkForm::complete);
            insertions.forEach(Runnable::run);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException("the snapshot has objects that this version of the game lacks", ex);
        }
    }

    private static IllegalArgumentException cutOff()
    {
        return new IllegalArgumentException("the snapshot is cut off, as one beyond 4 MiB is");
    }

    private Object read() throws ReflectiveOperationException
    {
        return read(null, null);
    }

    /** @param old in a final field of the owner; is returned, and filled later, if it has the right class. */
    private Object read(final Object old, final Class<?> owner) throws ReflectiveOperationException
    {
        final ObjectKind kind = ObjectKind.values()[in.getByte()];
        final Object created = create(kind);
        final boolean fits = old != null && kind.hasContents() && kind != ObjectKind.RECORD &&
            old.getClass() == created.getClass() && kind == ObjectKind.of(old, true) && (kind == ObjectKind.OBJECT ||
            (kind == ObjectKind.ARRAY ? Array.getLength(old) == Array.getLength(created) :
            ObjectKind.comparatorOf(old) == ObjectKind.comparatorOf(created) && !ObjectKind.isView(old)));

        // All instances share a constant, so it is never filled. Below level 7 a snapshot has a copy of a constant
        // collection, and the field keeps the constant.
        final boolean isConstant = fits && constants.nameOf(old, owner) != null;
        final Object toFill = fits && !isConstant && filled.add(old) ? old : created;
        final Object value = isConstant && !isLevel7 && kind != ObjectKind.OBJECT ? old : toFill;
        if (kind.hasIdentity(isFormat2))
        {
            objects.add(value);
        }
        if (kind.hasContents())
        {
            (kind.isHashed() ? dueTables : due).add(new Unfilled(toFill, kind));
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
            case TEXT -> getText().intern();
            case CONSTANT -> readClass().getEnumConstants()[in.getVarint()];
            case OPTIONAL -> Optional.ofNullable(read());
            case STATIC -> constants.valueOf(new Constants.Name(readClass(), getText(), getText()));
            case BUFFER -> getBuffer();
            case RECORD, OBJECT -> ObjectFields.create(readClass());
            case ARRAY -> Array.newInstance(readClass().getComponentType(), in.getVarint());
            case ENUM_MAP -> new EnumMap(readClass());
            case ENUM_SET -> EnumSet.noneOf((Class)readClass());
            case TREE_MAP -> new TreeMap((Comparator)read());
            case TREE_SET -> new TreeSet((Comparator)read());
            case PRIORITY_QUEUE -> new PriorityQueue((Comparator)read());
            case JDK_VALUE, JDK_OBJECT -> getOfJdk();
            default -> kind.newCollection();
        };
    }

    private Object getOfJdk() throws ReflectiveOperationException
    {
        final JdkForm form = JdkForm.of(in.getVarint());
        final Object[] parts = getValues(in.getVarint()).toArray();
        if (in.isMalformed())
        {
            throw cutOff();
        }

        final Object value = form.creator().apply(parts);
        ofJdk.add(value);
        return value;
    }

    @SuppressWarnings("unchecked")
    private void getContents(final Object object, final ObjectKind kind) throws ReflectiveOperationException
    {
        if (kind.hasCapacity())
        {
            final int first = in.getVarint();
            final float loadFactor = first == 0 ? Float.intBitsToFloat(in.getVarint()) : HashTables.LOAD_FACTOR;
            HashTables.reset(object, first == 0 ? in.getVarint() : first, loadFactor);
        }

        if (kind == ObjectKind.ARRAY)
        {
            final ObjectKind ofElements = ObjectKind.ofElements(object);
            for (int i = 0; i < Array.getLength(object); i++)
            {
                Array.set(object, i, ofElements == null ? read() : create(ofElements));
            }
        }
        else if (kind == ObjectKind.ENTITIES)
        {
            getEntities((Entities<Object>)object);
        }
        else if (kind == ObjectKind.OBJECT || kind == ObjectKind.RECORD)
        {
            for (final Field field : ObjectFields.of(object.getClass()).fields())
            {
                final boolean isFinal = Modifier.isFinal(field.getModifiers()) && !field.getType().isPrimitive();
                final Object value = read(isFinal ? field.get(object) : null, field.getDeclaringClass());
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
            getCollection((Collection<Object>)object);
        }
    }

    private void getCollection(final Collection<Object> all) throws ReflectiveOperationException
    {
        final List<Object> elements = getValues(in.getVarint());
        all.clear();
        if (all instanceof List<?> || all instanceof Deque<?>)
        {
            all.addAll(elements);
        }
        else if (all instanceof PriorityQueue<?>)
        {
            // Adding would move an element whose priority the game has changed while it was in the queue.
            JdkFields.set(all, "queue", elements.toArray(new Object[elements.size() + 1]));
            JdkFields.setInt(all, "size", elements.size());
        }
        else
        {
            insertions.push(() -> all.addAll(elements));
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
            values.add(read());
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
            final Object entity = id < 0 ? null : read();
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
