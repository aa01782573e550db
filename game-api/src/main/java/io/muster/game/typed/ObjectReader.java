package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads what an {@link ObjectWriter} has written. */
final class ObjectReader
{
    private final List<Object> objects = new ArrayList<>();
    private final List<Class<?>> classes = new ArrayList<>();
    private final Set<Object> filled = Collections.newSetFromMap(new IdentityHashMap<>());
    private final RunReader in;
    private final ClassLoader loader;
    private final boolean hasLives;

    ObjectReader(final RunReader in, final TypedGame<?> game)
    {
        this.in = in;
        loader = game.getClass().getClassLoader();
        hasLives = game.type.shape().format() == 2;
        objects.add(game);
        objects.add(game.stage);
    }

    /** Fills a state. The objects in its final fields stay, since the game may have kept them at its start. */
    void readInto(final Object state)
    {
        try
        {
            read(state);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException("the snapshot has objects that this version of the game lacks", ex);
        }
    }

    /** @param old is filled and returned if it has the right class; may be null. */
    private Object read(final Object old) throws ReflectiveOperationException
    {
        final ObjectKind kind = ObjectKind.values()[in.getByte()];
        return switch (kind)
        {
            case NULL -> null;
            case EARLIER -> objects.get(in.getVarint());
            case BOOLEAN -> in.getByte() != 0;
            case BYTE -> (byte)in.getVarint();
            case SHORT -> (short)in.getVarint();
            case CHAR -> (char)in.getVarint();
            case INT -> in.getVarint();
            case LONG -> getLong();
            case FLOAT -> Float.intBitsToFloat(in.getVarint());
            case DOUBLE -> Double.longBitsToDouble(getLong());
            case TEXT -> getText();
            case CONSTANT -> readClass().getEnumConstants()[in.getVarint()];
            case OPTIONAL -> Optional.ofNullable(read(null));
            case RECORD -> getRecord(ObjectFields.of(readClass()));
            case OBJECT -> getObject(old, ObjectFields.of(readClass()));
            case ARRAY -> getArray(old, readClass().getComponentType(), in.getVarint());
            case ENTITIES -> getEntities(register(old, new Entities<>()));
            case MAP -> getMap(register(old, new LinkedHashMap<>()));
            case HASH_MAP -> getMap(register(old, new HashMap<>()));
            case TREE_MAP -> getMap(register(old, new TreeMap<>()));
            case ENUM_MAP -> getMap(register(old, newEnumMap()));
            case ENUM_SET -> getElements(register(old, newEnumSet()));
            default -> getElements(register(old, kind.newCollection()));
        };
    }

    /** Gives the next number to the old object or to a new one, before its contents can refer to it. */
    @SuppressWarnings("unchecked")
    private <T> T register(final Object old, final T created)
    {
        final T object = old != null && old.getClass() == created.getClass() && filled.add(old) ? (T)old : created;
        objects.add(object);
        return object;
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

    private Class<?> readClass() throws ClassNotFoundException
    {
        final int number = in.getVarint();
        if (number == classes.size())
        {
            classes.add(Class.forName(getText(), false, loader));
        }
        return classes.get(number);
    }

    private Object getRecord(final ObjectFields type) throws ReflectiveOperationException
    {
        final Object[] components = new Object[type.fields().length];
        for (int i = 0; i < components.length; i++)
        {
            components[i] = read(null);
        }
        return type.constructor().newInstance(components);
    }

    private Object getObject(final Object old, final ObjectFields type) throws ReflectiveOperationException
    {
        final Object object = register(old, type.constructor().newInstance());
        for (final Field field : type.fields())
        {
            field.set(object, read(Modifier.isFinal(field.getModifiers()) ? field.get(object) : null));
        }
        return object;
    }

    private Object getArray(final Object old, final Class<?> element, final int length)
        throws ReflectiveOperationException
    {
        final boolean fits = old != null && old.getClass().isArray() && Array.getLength(old) == length;
        final Object array = register(fits ? old : null, Array.newInstance(element, length));
        for (int i = 0; i < length; i++)
        {
            Array.set(array, i, read(null));
        }
        return array;
    }

    private Object getEntities(final Entities<Object> entities) throws ReflectiveOperationException
    {
        entities.clear();
        entities.restoreBirths(hasLives ? in.getVarint() : 0);
        for (int place = 0, places = in.getVarint(); place < places; place++)
        {
            final int id = in.getVarint() - 1;
            final int life = hasLives && id >= 0 ? in.getVarint() : 0;
            final Object entity = read(null);
            if (entity != null)
            {
                entities.putAt(place, id, entity, life);
            }
        }
        return entities;
    }

    private Object getElements(final Collection<Object> elements) throws ReflectiveOperationException
    {
        elements.clear();
        for (int left = in.getVarint(); left > 0; left--)
        {
            elements.add(read(null));
        }
        return elements;
    }

    private Object getMap(final Map<Object, Object> map) throws ReflectiveOperationException
    {
        map.clear();
        for (int left = in.getVarint(); left > 0; left--)
        {
            map.put(read(null), read(null));
        }
        return map;
    }

    @SuppressWarnings({ "unchecked", "rawtypes" })
    private Map<Object, Object> newEnumMap() throws ClassNotFoundException
    {
        return new EnumMap(readClass());
    }

    @SuppressWarnings({ "unchecked", "rawtypes" })
    private Collection<Object> newEnumSet() throws ClassNotFoundException
    {
        return EnumSet.noneOf((Class)readClass());
    }
}
