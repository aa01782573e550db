package io.muster.codecs;

import org.agrona.DirectBuffer;

import java.util.Arrays;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A cursor over the records of a RecordsFound message. A cell beyond the end of its record is read as 0 or as empty, so
 * malformed records cause no errors. Allocates only texts.
 */
public final class RecordsReader
{
    private static final int COLUMNS_MAX = 64;

    private final CellKind[] kinds = new CellKind[COLUMNS_MAX];
    private final int[] widths = new int[COLUMNS_MAX];
    private final int[] names = new int[COLUMNS_MAX];
    private final int[] nameLengths = new int[COLUMNS_MAX];
    private final int[] cells = new int[COLUMNS_MAX];
    private RecordsFoundDecoder found;
    private RecordsFoundDecoder.RecordsDecoder records;
    private DirectBuffer buffer;
    private int columns;
    private int end;

    /** Starts before the first record of a complete message. */
    public RecordsReader wrap(final RecordsFoundDecoder message)
    {
        found = message;
        buffer = message.buffer();
        columns = 0;
        Arrays.fill(widths, 0);
        message.sbeRewind();
        final RecordsFoundDecoder.ColumnsDecoder group = message.columns();
        while (group.hasNext())
        {
            group.next();
            if (columns < COLUMNS_MAX)
            {
                kinds[columns] = group.kind();
                widths[columns] = group.bytes();
                names[columns] = message.limit() + RecordsFoundDecoder.ColumnsDecoder.nameHeaderLength();
                nameLengths[columns] = group.nameLength();
                columns++;
            }
            group.skipName();
        }
        records = message.records();
        return this;
    }

    /** Returns the number of records. */
    public int count()
    {
        return records.count();
    }

    /** Returns the number of columns. */
    public int columns()
    {
        return columns;
    }

    /** Returns the name of a column, such as {@code seats-free}. */
    public String name(final int column)
    {
        return buffer.getStringWithoutLengthUtf8(names[column], nameLengths[column]);
    }

    /** Returns the kind of the cells of a column. */
    public CellKind kind(final int column)
    {
        return kinds[column];
    }

    /**
     * Returns the column with a name.
     *
     * @throws IllegalArgumentException if there is none.
     */
    public int column(final String name)
    {
        for (int i = 0; i < columns; i++)
        {
            if (name(i).equals(name))
            {
                return i;
            }
        }
        throw new IllegalArgumentException("the records have no column " + name);
    }

    /** Moves to the next record, or returns false if there is none. */
    public boolean next()
    {
        if (!records.hasNext())
        {
            return false;
        }
        records.next();
        int at = found.limit() + RecordsFoundDecoder.RecordsDecoder.cellsHeaderLength();
        end = at + records.cellsLength();
        records.skipCells();
        for (int i = 0; i < columns; i++)
        {
            cells[i] = at;
            at += widths[i] > 0 ? widths[i] : lengthAt(at, kinds[i]);
        }
        return true;
    }

    private int lengthAt(final int at, final CellKind kind)
    {
        final int count = at < end ? buffer.getByte(at) & 0xFF : 0;
        return 1 + count * switch (kind)
        {
            case ATTRIBUTES -> Cells.ATTRIBUTE_BYTES;
            case TAGS -> Long.BYTES;
            default -> 1;
        };
    }

    /** Returns a number, a Keyword, or 1 or 0 for a flag. */
    public long number(final int column)
    {
        final int at = cells[column];
        if (at + widths[column] > end)
        {
            return 0;
        }
        return switch (widths[column])
        {
            case Byte.BYTES -> buffer.getByte(at) & 0xFF;
            case Short.BYTES -> buffer.getShort(at, LITTLE_ENDIAN);
            case Integer.BYTES -> buffer.getInt(at, LITTLE_ENDIAN);
            case Long.BYTES -> buffer.getLong(at, LITTLE_ENDIAN);
            default -> 0;
        };
    }

    /** Returns a text. */
    public String text(final int column)
    {
        final int length = size(column);
        return length == 0 ? "" : buffer.getStringWithoutLengthUtf8(cells[column] + 1, length);
    }

    /** Returns the number of attributes or tags in a cell, or the bytes of its text. */
    public int size(final int column)
    {
        final int at = cells[column];
        return at + lengthAt(at, kinds[column]) > end ? 0 : buffer.getByte(at) & 0xFF;
    }

    /** Returns a tag of a cell, as a Keyword. */
    public long tag(final int column, final int index)
    {
        return buffer.getLong(cells[column] + 1 + index * Long.BYTES, LITTLE_ENDIAN);
    }

    /** Returns the name of an attribute of a cell, as a Keyword. */
    public long attributeName(final int column, final int index)
    {
        return buffer.getLong(attributeAt(column, index), LITTLE_ENDIAN);
    }

    /** Returns the value of an attribute: a number or a Keyword. */
    public long attributeValue(final int column, final int index)
    {
        return buffer.getLong(attributeAt(column, index) + Long.BYTES, LITTLE_ENDIAN);
    }

    /** Returns the kind of an attribute's value. */
    public AttributeKind attributeKind(final int column, final int index)
    {
        return AttributeKind.get((short)(buffer.getByte(attributeAt(column, index) + 2 * Long.BYTES) & 0xFF));
    }

    private int attributeAt(final int column, final int index)
    {
        return cells[column] + 1 + index * Cells.ATTRIBUTE_BYTES;
    }
}
