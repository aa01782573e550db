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
    /** The chains of the cells, and then those of the owners. An entity has a link of each; links are plus one. */
    private final int[] heads;
    private final int[] links;

    /** From the slot of an entity on: its column, its row, and the first slot of its field. */
    private final int[] cells;

    /** A bit for each slot, and a bit for each word of those bits that is not zero. */
    private final long[] marks;
    private final long[] markedWords;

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
        heads = new int[2 * BitUtil.findNextPositivePowerOfTwo(slots / 6 + 1)];
        links = new int[slots];
        cells = new int[slots];
        marks = new long[slots / Long.SIZE + 1];
        markedWords = new long[marks.length / Long.SIZE + 1];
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
                cells[entity] = layout.cellOf(state[entity + fit.x], fit.isFloatX);
                cells[entity + 1] = layout.cellOf(state[entity + fit.y], fit.isFloatY);
                cells[entity + 2] = at;
                link(entity, chainOf(at, cells[entity], cells[entity + 1]));
                if (fit.owner >= 0)
                {
                    link(entity + 1, ownersAt() + chainOf(at, state[entity + fit.owner], 0));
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
        return (hash ^ hash >>> 15) & ownersAt() - 1;
    }

    private int ownersAt()
    {
        return heads.length / 2;
    }

    /** Marks the entities of a field that are in the nine cells around a point, or belong to a seat. */
    void markNear(final Layout layout, final int[] state, final int at, final int seat, final int x, final int y)
    {
        final long firstColumn = layout.cellOf(x, false) - 1L;
        final long firstRow = layout.cellOf(y, false) - 1L;
        for (int cell = 0; cell < 9; cell++)
        {
            final long column = firstColumn + cell % 3;
            final long row = firstRow + cell / 3;
            for (int entity = heads[chainOf(at, (int)column, (int)row)] - 1; entity >= 0; entity = links[entity] - 1)
            {
                if (cells[entity] == column && cells[entity + 1] == row && cells[entity + 2] == at)
                {
                    mark(entity);
                }
            }
        }

        for (int entity = heads[ownersAt() + chainOf(at, seat, 0)] - 2; entity >= 0; entity = links[entity + 1] - 2)
        {
            if (seat != Views.SPECTATOR && cells[entity + 2] == at &&
                state[entity + layout.fitOf(state, entity).owner] == seat)
            {
                mark(entity);
            }
        }
    }

    void markAll(final Layout layout, final int[] state, final int at)
    {
        for (int entity = at; entity < at + layout.slots; entity += layout.stride)
        {
            if (state[entity] != 0)
            {
                mark(entity);
            }
        }
    }

    private void mark(final int entity)
    {
        marks[entity >> 6] |= 1L << entity;
        markedWords[entity >> 12] |= 1L << (entity >> 6);
    }

    /**
     * Removes the first mark from a slot on, and returns its entity; or returns an end if the mark is not before it.
     * All marks before that slot have been taken.
     */
    int takeMarked(final int from, final int to)
    {
        int group = from >> 12;
        while (markedWords[group] == 0 && group < to >> 12)
        {
            group++;
        }

        final int word = (group << 6) + Long.numberOfTrailingZeros(markedWords[group]);
        final int entity = markedWords[group] == 0 ? to : (word << 6) + Long.numberOfTrailingZeros(marks[word]);
        if (entity < to)
        {
            marks[word] &= marks[word] - 1;
            markedWords[group] &= marks[word] == 0 ? markedWords[group] - 1 : -1L;
        }

        return Math.min(entity, to);
    }
}
