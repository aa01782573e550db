package io.muster.game.typed;

import io.muster.game.typed.wire.Shape;
import org.agrona.BitUtil;

import java.util.Arrays;
import java.util.List;

/**
 * Finds the entities around a point, for {@link Near}. An entity is named by the slot of its id. A hash table has it
 * under its cell and under its owner, so a search looks at few others.
 */
final class Grid
{
    /** The row under which the owners are filed. An entity in a cell of that row only shares a chain with them. */
    private static final int OWNERS = Integer.MIN_VALUE;

    /** Each entity has at least three slots, and so it has a link of each of its two chains. A link is plus one. */
    private final int[] heads;
    private final int[] links;
    private final long[] marks;

    /** The offsets from the id of an entity of one class. That of the mark is 0 unless the entities are a union. */
    private record Fit(int mark, int owner, int x, boolean isFloatX, int y, boolean isFloatY)
    {
        static Fit of(final Shape record, final int mark)
        {
            final Shape.Member x = record.member("x");
            final Shape.Member y = record.member("y");
            final int owner = Sightlines.ownerOf(record);
            return new Fit(mark, owner < 0 ? owner : mark + 1 + owner,
                mark + 1 + x.offset(), x.shape().kind() == Shape.ValueKind.FLOAT,
                mark + 1 + y.offset(), y.shape().kind() == Shape.ValueKind.FLOAT);
        }
    }

    /** The places of the position and the owner in the entities of one field. */
    static final class Layout
    {
        private final Fit[] fits;
        private final int stride;
        private final int slots;
        private final int width;

        Layout(final Shape entities, final int width)
        {
            final Shape element = entities.element();
            final List<Fit> all = !element.is(Shape.UNION) ? List.of(Fit.of(element, 0)) :
                element.members().stream().map((it) -> Fit.of(it.shape().element(), 1 + it.offset())).toList();
            fits = all.toArray(Fit[]::new);
            stride = entities.stride();
            slots = entities.slots();
            this.width = width;
        }

        private Fit fitOf(final int[] state, final int entity)
        {
            int i = fits.length - 1;
            while (i > 0 && state[entity + fits[i].mark] == 0)
            {
                i--;
            }

            return fits[i];
        }

        private int cellOf(final int bits, final boolean isFloat)
        {
            return Math.floorDiv(isFloat ? (int)Math.floor(Float.intBitsToFloat(bits)) : bits, width);
        }
    }

    Grid(final int slots)
    {
        heads = new int[BitUtil.findNextPositivePowerOfTwo(slots / 3 + 1)];
        links = new int[slots];
        marks = new long[slots / Long.SIZE + 1];
    }

    void clear()
    {
        Arrays.fill(heads, 0);
    }

    /** Adds the entities of a field. */
    void add(final Layout layout, final int[] state, final int at)
    {
        for (int entity = at; entity < at + layout.slots; entity += layout.stride)
        {
            if (state[entity] != 0)
            {
                final Fit fit = layout.fitOf(state, entity);
                link(entity, chainOf(at, layout.cellOf(state[entity + fit.x], fit.isFloatX),
                    layout.cellOf(state[entity + fit.y], fit.isFloatY)));
                if (fit.owner >= 0)
                {
                    link(entity + 1, chainOf(at, state[entity + fit.owner], OWNERS));
                }
            }
        }
    }

    private void link(final int link, final int chain)
    {
        links[link] = heads[chain];
        heads[chain] = link + 1;
    }

    private int chainOf(final int at, final int column, final int row)
    {
        final int hash = (at + column * 0x9E37_79B9 + row) * 0x85EB_CA6B;
        return (hash ^ hash >>> 15) & heads.length - 1;
    }

    /** Marks the entities of a field that are in the nine cells around a point, or belong to a seat. */
    void markNear(final Layout layout, final int[] state, final int at, final int seat, final int x, final int y)
    {
        final int column = layout.cellOf(x, false);
        final int row = layout.cellOf(y, false);
        for (int cell = 0; cell <= 9; cell++)
        {
            final int chain =
                cell == 9 ? chainOf(at, seat, OWNERS) : chainOf(at, column + cell % 3 - 1, row + cell / 3 - 1);
            for (int link = heads[chain] - 1; link >= 0; link = links[link] - 1)
            {
                // The chain also has links of other kinds and other fields.
                final int entity = cell == 9 ? link - 1 : link;
                if (entity < at || entity >= at + layout.slots || (entity - at) % layout.stride != 0)
                {
                    continue;
                }

                final Fit fit = layout.fitOf(state, entity);
                if (seat != Views.SPECTATOR && fit.owner >= 0 && state[entity + fit.owner] == seat ||
                    Math.abs((long)layout.cellOf(state[entity + fit.x], fit.isFloatX) - column) <= 1 &&
                    Math.abs((long)layout.cellOf(state[entity + fit.y], fit.isFloatY) - row) <= 1)
                {
                    marks[entity / Long.SIZE] |= 1L << entity;
                }
            }
        }
    }

    void markAll(final Layout layout, final int[] state, final int at)
    {
        for (int entity = at; entity < at + layout.slots; entity += layout.stride)
        {
            marks[entity / Long.SIZE] |= state[entity] == 0 ? 0 : 1L << entity;
        }
    }

    /** Removes the first mark of a range of slots, and returns its entity; otherwise the end of the range. */
    int takeMarked(final int from, final int to)
    {
        int word = from / Long.SIZE;
        long bits = marks[word] & -1L << from;
        while (bits == 0 && word < to / Long.SIZE)
        {
            bits = marks[++word];
        }

        final int entity = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        marks[word] &= entity < to ? ~Long.lowestOneBit(bits) : -1L;
        return Math.min(entity, to);
    }
}
