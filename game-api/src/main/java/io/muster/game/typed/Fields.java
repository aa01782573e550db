package io.muster.game.typed;

import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Slots;

import java.util.ArrayList;
import java.util.List;

/**
 * Copies values to and from the slots of their {@link Shape}. Only generated code calls this class. A value that does
 * not fit its slots is cut, with a warning. The methods that throw instead serve games that 25af58f2 has compiled.
 */
public final class Fields
{
    /** Writes a value into slots that are zero. */
    public interface Writer<T>
    {
        void write(T value, int[] slots, int at);
    }

    /** Reads a value. It may fill and return the old value, which may be null. */
    public interface Reader<T>
    {
        T read(T old, int[] slots, int at);
    }

    /** The constructor of a record has rejected the values that a player has sent. */
    public static final class Rejected extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        public Rejected(final String type)
        {
            super("the values are no valid " + type, null, false, false);
        }
    }

    private Fields()
    {
    }

    /** Returns a value that is not null. @param name of the field, for the error. */
    public static <T> T present(final T value, final String name)
    {
        if (value == null)
        {
            throw new IllegalStateException(name + " is null; a typed field always has a value");
        }

        return value;
    }

    /** Returns a size that is within its limit. */
    public static int within(final int size, final int max, final String name)
    {
        if (size > max)
        {
            throw new IllegalStateException(name + " has the size " + size + ", which is beyond its @Max of " + max);
        }

        return size;
    }

    /** Returns true, and warns, if an object or a constant is null. Its slots then stay zero. */
    public static boolean isMissing(final Object value, final String name)
    {
        if (value == null)
        {
            Warnings.add(name, "is null, so players see zeros or the first constant; mark it with @MayBeNull");
        }

        return value == null;
    }

    /** Returns the part of a size that is within its limit, and warns if that is not all. */
    public static int cut(final int size, final int max, final String name)
    {
        if (size > max && Warnings.onCut(name))
        {
            Warnings.add(name, "has " + size + " elements, and players see the first " + max + "; raise its @Max");
        }

        return Math.min(size, max);
    }

    /** Writes null as the empty text, and cuts a long text after a character. */
    public static void putText(final String text, final int[] slots, final int at, final int max, final String name)
    {
        final int chars = text == null ? 0 : text.length() <= max / 3 ? text.length() : Slots.charsWithin(text, max);
        if (text != null && chars < text.length() && Warnings.onCut(name))
        {
            Warnings.add(name, "has more than " + max + " bytes, and players see its beginning; raise its @Max, or in" +
                " a collection @Max(text = ...)");
        }

        Slots.putText(text, chars, slots, at, max);
    }

    public static <T> void putList(
        final List<T> list, final int[] slots, final int at, final int stride, final Writer<T> writer)
    {
        putList(list, list.size(), slots, at, stride, writer);
    }

    /** Writes the first elements of a list. */
    public static <T> void putList(
        final List<T> list, final int size, final int[] slots, final int at, final int stride, final Writer<T> writer)
    {
        slots[at] = size;
        for (int i = 0; i < size; i++)
        {
            writer.write(list.get(i), slots, at + 1 + i * stride);
        }
    }

    /** @param into a list to fill, or null for a new one. */
    public static <T> List<T> getList(
        final List<T> into, final int[] slots, final int at, final int stride, final Reader<T> reader)
    {
        final List<T> list = into == null ? new ArrayList<>() : into;
        try
        {
            list.clear();
        }
        catch (final UnsupportedOperationException fixedSize)
        {
            return refill(list, slots, at, stride, reader);
        }

        for (int i = 0; i < slots[at]; i++)
        {
            list.add(reader.read(null, slots, at + 1 + i * stride));
        }

        return list;
    }

    /** Fills a list such as that of List.of or Arrays.asList, in a final field. Its size never changes. */
    private static <T> List<T> refill(
        final List<T> list, final int[] slots, final int at, final int stride, final Reader<T> reader)
    {
        for (int i = 0; i < slots[at]; i++)
        {
            final T element = reader.read(list.get(i), slots, at + 1 + i * stride);
            if (!element.equals(list.get(i)))
            {
                list.set(i, element);
            }
        }

        return list;
    }

    /** The lowest free place is taken first, so a place beyond the limit shows that the size has exceeded it. */
    public static int placesOf(final Entities<?> entities)
    {
        int places = entities.places();
        while (places > 0 && entities.idAt(places - 1) < 0)
        {
            places--;
        }

        return places;
    }

    public static <T> void putEntities(
        final Entities<T> entities, final int[] slots, final int at, final int stride, final Writer<T> writer)
    {
        putEntities(entities, entities.places(), slots, at, stride, writer);
    }

    /** Returns the number of places that are to be written, and warns if there are more entities. */
    public static int placesWithin(final Entities<?> entities, final int max, final String name)
    {
        cut(entities.size(), max, name);
        return Math.min(entities.places(), max);
    }

    /** Writes the first places. The entities beyond them take those that are free. */
    public static <T> void putEntities(
        final Entities<T> entities,
        final int places,
        final int[] slots,
        final int at,
        final int stride,
        final Writer<T> writer)
    {
        if (entities.hasJumps())
        {
            Warnings.add("Entities.jump", "has no effect in a jar of an earlier release; build the project again");
        }

        putPlaces(entities, places, slots, at, stride, false, writer);
    }

    static <T> void putPlaces(final Entities<T> entities, final int places, final int[] slots, final int at,
        final int stride, final boolean hasLives, final Writer<T> writer)
    {
        int beyond = entities.takenFrom(places);
        for (int place = 0, slot = at; place < places; place++, slot += stride + (hasLives ? 2 : 1))
        {
            final int source = entities.idAt(place) >= 0 ? place : beyond;
            beyond = source == beyond ? entities.takenFrom(beyond + 1) : beyond;
            if (source < entities.places())
            {
                slots[slot] = entities.idAt(source) + 1;
                writer.write(entities.at(source), slots, slot + 1);
                if (hasLives)
                {
                    slots[slot + 1 + stride] = entities.lifeAt(source);
                }
            }
        }
    }

    /** @param into entities to fill, or null for new ones. */
    public static <T> Entities<T> getEntities(
        final Entities<T> into,
        final int[] slots,
        final int at,
        final int max,
        final int stride,
        final Reader<T> reader)
    {
        final Entities<T> entities = into == null ? new Entities<>() : into;
        entities.clear();
        for (int place = 0, slot = at; place < max; place++, slot += 1 + stride)
        {
            if (slots[slot] != 0)
            {
                entities.putAt(place, slots[slot] - 1, reader.read(null, slots, slot + 1), 0);
            }
        }

        return entities;
    }
}
