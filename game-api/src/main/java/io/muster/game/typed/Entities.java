package io.muster.game.typed;

import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Objects by id, for the state of a {@link TypedGame}. Each keeps its place from {@link #put} to {@link #remove}, so
 * players are sent only its changes. The order of iteration is that of the places, and survives a snapshot.
 * Within a tick there may be more entities than {@link Max}; those that remain then move into the free places.
 *
 * @param <E> a class or a record.
 */
public final class Entities<E> implements Iterable<E>
{
    private static final int FREE = -1;

    private final Int2IntHashMap placeById = new Int2IntHashMap(FREE);
    private final IntArrayList ids = new IntArrayList();
    private final List<E> entities = new ArrayList<>();
    private final Deque<Cursor> cursors = new ArrayDeque<>();

    /** Adds or replaces an entity, and returns it. @param id not negative. */
    public E put(final int id, final E entity)
    {
        if (id < 0 || id == Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException("the id of an entity is 0 to Integer.MAX_VALUE - 1, not " + id);
        }

        final int known = placeById.get(id);
        final int free = known == FREE ? ids.indexOf(FREE) : known;
        putAt(free < 0 ? ids.size() : free, id, Objects.requireNonNull(entity, "entity"));
        return entity;
    }

    /** Returns the entity with an id, or null. */
    public E get(final int id)
    {
        return placeById.containsKey(id) ? entities.get(placeById.get(id)) : null;
    }

    /** Removes the entity with an id, and returns it or null. May be called during an iteration. */
    public E remove(final int id)
    {
        final int place = placeById.remove(id);
        if (place == FREE)
        {
            return null;
        }

        ids.setInt(place, FREE);
        return entities.set(place, null);
    }

    /** Removes all entities that meet a condition. */
    public void removeIf(final Predicate<? super E> condition)
    {
        for (int place = 0; place < places(); place++)
        {
            if (entities.get(place) != null && condition.test(entities.get(place)))
            {
                remove(ids.getInt(place));
            }
        }
    }

    /** Removes all entities. */
    public void clear()
    {
        placeById.clear();
        ids.clear();
        entities.clear();
    }

    /** Returns the number of entities. */
    public int size()
    {
        return placeById.size();
    }

    /** A loop that runs to its end allocates nothing, since its iterator is used again. */
    @Override
    public Iterator<E> iterator()
    {
        final Cursor cursor = cursors.isEmpty() ? new Cursor() : cursors.pop();
        cursor.place = 0;
        return cursor;
    }

    int places()
    {
        return ids.size();
    }

    /** Returns the id in a place, or -1. */
    int idAt(final int place)
    {
        return ids.getInt(place);
    }

    E at(final int place)
    {
        return entities.get(place);
    }

    /** Moves entities from the places beyond a limit into free places, as far as there are any. */
    void compact(final int placesMax)
    {
        for (int place = placesMax; place < places(); place++)
        {
            final int free = entities.get(place) == null ? FREE : ids.indexOf(FREE);
            if (free != FREE && free < placesMax)
            {
                final int id = ids.getInt(place);
                putAt(free, id, remove(id));
            }
        }
    }

    void putAt(final int place, final int id, final E entity)
    {
        while (ids.size() <= place)
        {
            ids.addInt(FREE);
            entities.add(null);
        }

        ids.setInt(place, id);
        entities.set(place, entity);
        placeById.put(id, place);
    }

    private final class Cursor implements Iterator<E>
    {
        /** Negative after the end. */
        private int place;

        @Override
        public boolean hasNext()
        {
            while (place >= 0 && place < places() && entities.get(place) == null)
            {
                place++;
            }

            if (place >= places())
            {
                place = -1;
                cursors.push(this);
            }

            return place >= 0;
        }

        @Override
        public E next()
        {
            if (!hasNext())
            {
                throw new NoSuchElementException();
            }

            return entities.get(place++);
        }
    }
}
