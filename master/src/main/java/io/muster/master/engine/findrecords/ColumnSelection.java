package io.muster.master.engine.findrecords;

import io.muster.codecs.FindRecordsDecoder;
import io.muster.master.engine.table.ResultColumn;

/** The columns that a query asks for, in its order. Objects are reused. */
final class ColumnSelection
{
    private final ResultColumn[] columns = new ResultColumn[SearchableTable.COLUMNS_MAX];
    private final byte[][] names = new byte[SearchableTable.COLUMNS_MAX][];
    private int size;

    /** Reads the names of the columns; none means all. False if a name is unknown or occurs twice. */
    boolean read(final FindRecordsDecoder.ColumnsDecoder requested, final SearchableTable searchable)
    {
        size = 0;
        long seen = 0;
        boolean areKnown = true;
        while (requested.hasNext())
        {
            final int index = searchable.column(requested.next().column());
            final long bit = 1L << index;
            if (index < 0 || (seen & bit) != 0)
            {
                areKnown = false; // Continue, because the decoder must reach the end of the columns.
            }
            else
            {
                seen |= bit;
                add(searchable, index);
            }
        }
        for (int i = 0; areKnown && seen == 0 && i < searchable.columns(); i++)
        {
            add(searchable, i);
        }
        return areKnown;
    }

    private void add(final SearchableTable searchable, final int index)
    {
        names[size] = searchable.columnName(index);
        columns[size++] = searchable.column(index);
    }

    int size()
    {
        return size;
    }

    /** Returns the name of a column in ASCII. */
    byte[] name(final int index)
    {
        return names[index];
    }

    ResultColumn get(final int index)
    {
        return columns[index];
    }
}
