package io.muster.game.typed;

import io.muster.game.typed.wire.Mirror.Life;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Objects by id, for the state of a {@link TypedGame}. Each keeps its place from {@link #put} to {@link #remove}, so
 * players are sent only its changes. The order of iteration is that of the places, and survives a snapshot.
 * There may be more entities than {@link Max} for a while; players see as many as fit.
 *
 * @param <E> a class or a record.
 */
public final class Entities<E> implements Iterable<E>
{
    private static final int FREE = -1;

    private final Int2IntHashMap placeById = new Int2IntHashMap(FREE);
    private final IntArrayList ids = new IntArrayList();
    private final List<E> entities = new ArrayList<>();
    private final Deque<Cursor<E>> cursors = new ArrayDeque<>();
    private final Deque<Cursor<Entry<E>>> entryCursors = new ArrayDeque<>(0);
    private final Iterable<Entry<E>> entries = () -> entryCursors.isEmpty() ? new EntryCursor() : reuse(entryCursors);

    /** By place, as {@link Life} describes them. */
    private final IntArrayList lives = new IntArrayList();

    /** Null until a reference is looked up. */
    private Map<E, Integer> idByEntity;

    /** No place before this place is free. */
    private int freeFrom;
    private int births;
    private boolean hasJumps;

    /**
     * An entity with its id, in a loop over {@link #entries}. The loop uses the same object for the next entity, so
     * keep the id or the value, and not the entry.
     *
     * @param <E> the class of the entities.
     */
    public interface Entry<E>
    {
        int id();

        E value();
    }

    /**
     * Adds or replaces an entity, and returns it. For players of {@link Rules#format format} 2, another object of a
     * class is another entity. Another record or number under the same id is a change of the entity.
     *
     * @param id not negative.
     */
    public E put(final int id, final E entity)
    {
        if (id < 0 || id == Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException("the id of an entity is 0 to Integer.MAX_VALUE - 1, not " + id);
        }

        final int known = placeById.get(id);
        final boolean isSame = known != FREE && (entity == entities.get(known) || isValue(entity));
        putAt(known == FREE ? freePlace() : known, id, Objects.requireNonNull(entity, "entity"),
            isSame ? lives.getInt(known) : ++births << Life.JUMP_BITS);
        return entity;
    }

    private static boolean isValue(final Object entity)
    {
        return entity instanceof Record || entity instanceof Number || entity instanceof String ||
            entity instanceof Boolean || entity instanceof Enum<?>;
    }

    private int freePlace()
    {
        while (freeFrom < places() && ids.getInt(freeFrom) != FREE)
        {
            freeFrom++;
        }

        return freeFrom;
    }

    /**
     * Tells the players that an entity has jumped in this tick, as in a teleport, so that they do not interpolate its
     * move. Does nothing without such an entity. It needs {@link Rules#format format} 2.
     */
    public void jump(final int id)
    {
        final int place = placeById.get(id);
        if (place != FREE)
        {
            final int mask = (1 << Life.JUMP_BITS) - 1;
            lives.setInt(place, lives.getInt(place) & ~mask | lives.getInt(place) + 1 & mask);
            hasJumps = true;
        }
    }

    /** Returns the entity with an id, or null. */
    public E get(final int id)
    {
        return placeById.containsKey(id) ? entities.get(placeById.get(id)) : null;
    }

    /** Removes the entity with an id, and returns it or null. May be called during an iteration. */
    public E remove(final int id)
    {
        final int place = placeById.get(id);
        if (place == FREE)
        {
            return null;
        }

        forget(place);
        placeById.remove(id);
        freeFrom = Math.min(freeFrom, place);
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
        lives.clear();
        idByEntity = null;
        freeFrom = 0;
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
        return cursors.isEmpty() ? new ValueCursor() : reuse(cursors);
    }

    /**
     * Returns the entities with their ids, in the order of {@link #iterator}. A loop that runs to its end allocates
     * nothing.
     * <pre>
     *   for (final Entities.Entry&lt;Mob&gt; mob : state.mobs.entries())
     *   {
     *       if (mob.value().hp == 0) { state.mobs.remove(mob.id()); }
     *   }
     * </pre>
     */
    public Iterable<Entry<E>> entries()
    {
        return entries;
    }

    private <T> Iterator<T> reuse(final Deque<Cursor<T>> idle)
    {
        final Cursor<T> cursor = idle.pop();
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

    int lifeAt(final int place)
    {
        return lives.getInt(place);
    }

    int births()
    {
        return births;
    }

    void restoreBirths(final int count)
    {
        births = count;
    }

    boolean hasJumps()
    {
        return hasJumps;
    }

    /** Returns the id of an object, or -1. Of several ids it is the lowest, which a restored copy finds as well. */
    int idOf(final Object entity)
    {
        if (idByEntity == null)
        {
            idByEntity = new IdentityHashMap<>();
            for (int place = 0; place < places(); place++)
            {
                remember(place);
            }
        }

        final Integer id = idByEntity.get(entity);
        return id == null ? FREE : id;
    }

    private void remember(final int place)
    {
        if (idByEntity != null && entities.get(place) != null)
        {
            idByEntity.merge(entities.get(place), ids.getInt(place), Math::min);
        }
    }

    /** If an object has several ids, the index is built again. */
    private void forget(final int place)
    {
        if (idByEntity != null && entities.get(place) != null)
        {
            final boolean hasTwins = idByEntity.size() < size();
            idByEntity.remove(entities.get(place));
            idByEntity = hasTwins ? null : idByEntity;
        }
    }

    /** Returns the first place from a given place on that has an entity, or {@link #places}. */
    int takenFrom(final int from)
    {
        int place = from;
        while (place < places() && entities.get(place) == null)
        {
            place++;
        }

        return place;
    }

    void putAt(final int place, final int id, final E entity, final int life)
    {
        while (ids.size() <= place)
        {
            ids.addInt(FREE);
            entities.add(null);
            lives.addInt(0);
        }

        forget(place);
        ids.setInt(place, id);
        entities.set(place, entity);
        lives.setInt(place, life);
        placeById.put(id, place);
        remember(place);
    }

    private abstract class Cursor<T> implements Iterator<T>
    {
        private final Deque<Cursor<T>> idle;

        /** Negative after the end. */
        private int place;

        Cursor(final Deque<Cursor<T>> idle)
        {
            this.idle = idle;
        }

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
                idle.push(this);
            }

            return place >= 0;
        }

        int nextPlace()
        {
            if (!hasNext())
            {
                throw new NoSuchElementException();
            }

            return place++;
        }
    }

    private final class ValueCursor extends Cursor<E>
    {
        ValueCursor()
        {
            super(cursors);
        }

        @Override
        public E next()
        {
            return entities.get(nextPlace());
        }
    }

    private final class EntryCursor extends Cursor<Entry<E>> implements Entry<E>
    {
        private int id;
        private E value;

        EntryCursor()
        {
            super(entryCursors);
        }

        @Override
        public Entry<E> next()
        {
            final int next = nextPlace();
            id = ids.getInt(next);
            value = entities.get(next);
            return this;
        }

        @Override
        public int id()
        {
            return id;
        }

        @Override
        public E value()
        {
            return value;
        }
    }
}
