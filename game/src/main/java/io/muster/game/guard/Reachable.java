package io.muster.game.guard;

import io.muster.game.Stage;
import org.agrona.UnsafeApi;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Estimates the memory that a game holds: its objects, and those in the static fields of their classes. */
final class Reachable
{
    /** The least that an object counts. It limits the memory and the time that the search itself needs. */
    private static final int OBJECT_BYTES_MIN = 64;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> open = new ArrayDeque<>();
    private final Map<Class<?>, long[]> offsets = new HashMap<>();
    private final ClassLoader loader;
    private final long bytesMax;
    private long bytes;

    private Reachable(final ClassLoader loader, final long bytesMax)
    {
        this.loader = loader;
        this.bytesMax = bytesMax;
    }

    /** Returns the bytes that are reachable from a game. The search ends when it has reached a limit. */
    static long bytesOf(final Object game, final long bytesMax)
    {
        final Reachable search = new Reachable(game.getClass().getClassLoader(), bytesMax);
        search.add(game);
        while (!search.open.isEmpty() && search.bytes < bytesMax)
        {
            search.visit(search.open.pop());
        }
        return search.bytes;
    }

    private void add(final Object object)
    {
        final boolean isOfNode = object instanceof Stage || object instanceof Class<?> || object instanceof Thread ||
            object instanceof ClassLoader || object instanceof Reference<?>;
        if (object != null && !isOfNode && bytes < bytesMax && seen.add(object))
        {
            bytes += Math.max(OBJECT_BYTES_MIN, !object.getClass().isArray() ? 0 :
                (long)Array.getLength(object) * UnsafeApi.arrayIndexScale(object.getClass()));
            open.push(object);
        }
    }

    private void visit(final Object object)
    {
        if (object instanceof Object[] elements)
        {
            Stream.of(elements).forEach(this::add);
        }
        for (final long offset : offsets.computeIfAbsent(object.getClass(), this::meet))
        {
            add(UnsafeApi.getReference(object, offset));
        }
    }

    /** Adds the static fields of a class of the game. Returns the offsets of the references in its objects. */
    private long[] meet(final Class<?> type)
    {
        final List<Field> fields = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap((it) -> Stream.of(it.getDeclaredFields())).filter((it) -> !it.getType().isPrimitive()).toList();
        fields.stream().filter((it) -> isStatic(it) && it.getDeclaringClass().getClassLoader() == loader).forEach(
            (it) -> add(UnsafeApi.getReference(UnsafeApi.staticFieldBase(it), UnsafeApi.staticFieldOffset(it))));
        return fields.stream().filter((it) -> !isStatic(it)).mapToLong(UnsafeApi::objectFieldOffset).toArray();
    }

    private static boolean isStatic(final Field field)
    {
        return Modifier.isStatic(field.getModifiers());
    }
}
