package io.muster.game.typed;

import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Slots;

import java.util.ArrayList;
import java.util.List;

/** Copies values to and from the slots of their {@link Shape}. Only generated code calls this class. */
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

    public static void putText(final String text, final int[] slots, final int at, final int max, final String name)
    {
        within(Slots.putText(present(text, name), slots, at, max), max, name);
    }

    public static <T> void putList(
        final List<T> list, final int[] slots, final int at, final int stride, final Writer<T> writer)
    {
        slots[at] = list.size();
        for (int i = 0; i < list.size(); i++)
        {
            writer.write(list.get(i), slots, at + 1 + i * stride);
        }
    }

    /** @param into a list to fill, or null for a new one. */
    public static <T> List<T> getList(
        final List<T> into, final int[] slots, final int at, final int stride, final Reader<T> reader)
    {
        final List<T> list = into == null ? new ArrayList<>() : into;
        list.clear();
        for (int i = 0; i < slots[at]; i++)
        {
            list.add(reader.read(null, slots, at + 1 + i * stride));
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
        for (int place = 0; place < entities.places(); place++)
        {
            if (entities.idAt(place) >= 0)
            {
                slots[at + place * (1 + stride)] = entities.idAt(place) + 1;
                writer.write(entities.at(place), slots, at + place * (1 + stride) + 1);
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
                entities.putAt(place, slots[slot] - 1, reader.read(null, slots, slot + 1));
            }
        }

        return entities;
    }
}
