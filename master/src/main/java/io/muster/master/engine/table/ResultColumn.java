package io.muster.master.engine.table;

import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import org.agrona.MutableDirectBuffer;

import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/**
 * A column of the results of queries: a field of the records, or a value that is computed from them.
 *
 * @param name      as operators see it, such as {@code seats-free}.
 * @param kind      of its cells.
 * @param bytes     of each cell, or 0 if a cell begins with its length or count.
 * @param bytesMax  of the longest cell.
 * @param insteadOf a field that is not shown because this column is, or null.
 * @param writer    of its cells.
 */
public record ResultColumn(
    String name, CellKind kind, int bytes, int bytesMax, Field insteadOf, CellWriter writer)
{
    /** Returns a column of texts of at most so many bytes. */
    public static ResultColumn text(final String name, final int bytesMax, final CellWriter writer)
    {
        return new ResultColumn(name, CellKind.TEXT, 0, 1 + bytesMax, null, writer);
    }

    /** Returns a column of ASCII texts, none of them longer than {@link Cells#TEXT_BYTES_MAX}. */
    public static ResultColumn text(final String name, final IntFunction<String> text)
    {
        return text(name, Cells.TEXT_BYTES_MAX,
            (into, index, slot, nowMs) -> Cells.putText(into, index, text.apply(slot)));
    }

    /** Returns a column of numbers of 1, 2, 4 or 8 bytes. */
    public static ResultColumn number(final String name, final int bytes, final NumberOf number)
    {
        return new ResultColumn(name, CellKind.NUMBER, bytes, bytes, null,
            (into, index, slot, nowMs) -> Cells.putNumber(into, index, number.of(slot, nowMs), bytes));
    }

    /** Returns a column of keywords. */
    public static ResultColumn keyword(final String name, final IntToLongFunction word)
    {
        return new ResultColumn(name, CellKind.KEYWORD, Long.BYTES, Long.BYTES, null,
            (into, index, slot, nowMs) -> Cells.putNumber(into, index, word.applyAsLong(slot), Long.BYTES));
    }

    /** Returns the column that shows a field; not for game types, whose names are in another table. */
    public static ResultColumn of(final Column column, final Slab slab)
    {
        final Field field = column.field();
        if (field.isText())
        {
            return text(field.name(), field.bytes(), (into, index, slot, nowMs) ->
                Cells.putText(into, index, slab.buffer(slot), slab.offset(slot) + field.offset(), field.bytes()));
        }
        return switch (column.type())
        {
            case WORDS -> new ResultColumn(field.name(), CellKind.KEYWORD, Long.BYTES, Long.BYTES, null,
                (into, index, slot, nowMs) ->
                    Cells.putNumber(into, index, column.wordOf(slab.get(slot, field)), Long.BYTES));
            case FLAG -> number(field, CellKind.FLAG, slab);
            case KEYWORD -> number(field, CellKind.KEYWORD, slab);
            default -> number(field, CellKind.NUMBER, slab);
        };
    }

    private static ResultColumn number(final Field field, final CellKind kind, final Slab slab)
    {
        return new ResultColumn(field.name(), kind, field.bytes(), field.bytes(), null, (into, index, slot, nowMs) ->
            Cells.putNumber(into, index, slab.get(slot, field), field.bytes()));
    }

    /** Returns the same column, shown in the place of a field. */
    public ResultColumn insteadOf(final Field field)
    {
        return new ResultColumn(name, kind, bytes, bytesMax, field, writer);
    }

    /** Writes the cell of a record. Allocates nothing. */
    @FunctionalInterface
    public interface CellWriter
    {
        /**
         * Writes a cell as its {@link CellKind} says.
         *
         * @param nowMs by the log's clock.
         * @return bytes written.
         */
        int write(MutableDirectBuffer into, int index, int slot, long nowMs);
    }

    /** Computes a number from a record. Allocates nothing. */
    @FunctionalInterface
    public interface NumberOf
    {
        /** @param nowMs by the log's clock. */
        long of(int slot, long nowMs);
    }
}
