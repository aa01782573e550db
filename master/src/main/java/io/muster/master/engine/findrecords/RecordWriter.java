package io.muster.master.engine.findrecords;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RecordsFoundEncoder;
import io.muster.codecs.RecordsFoundEncoder.ColumnsEncoder;
import io.muster.codecs.RecordsFoundEncoder.RecordsEncoder;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.query.ResultPage;
import io.muster.master.engine.table.ResultColumn;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a page of records as a {@code RecordsFound}. The columns of the table determine the format. */
final class RecordWriter
{
    /**
     * Longest result in bytes, message header included. It fits into one datagram of the smallest MTU. Records that do
     * not fit are on the next page, and one always fits.
     */
    private static final int RESULT_BYTES_MAX = 1_344;
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + RecordsFoundEncoder.BLOCK_LENGTH +
        ColumnsEncoder.HEADER_SIZE + RecordsEncoder.HEADER_SIZE;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RecordsFoundEncoder found = new RecordsFoundEncoder();
    private final UnsafeBuffer cells = new UnsafeBuffer(new byte[RESULT_BYTES_MAX]);
    private final LogClock clock;

    RecordWriter(final LogClock clock)
    {
        this.clock = clock;
    }

    /** True if a record with all of these columns fits into a result, whatever its values are. */
    static boolean isRoomFor(final ResultColumn... columns)
    {
        int bytes = HEADER_BYTES + RecordsEncoder.cellsHeaderLength();
        for (final ResultColumn column : columns)
        {
            bytes += ColumnsEncoder.sbeBlockLength() + ColumnsEncoder.nameHeaderLength() + column.name().length() +
                column.bytesMax();
        }
        return bytes <= RESULT_BYTES_MAX;
    }

    /**
     * Writes the result from the beginning of a buffer.
     *
     * @param position the last position applied, which is sent with the result.
     * @return bytes written.
     */
    int write(
        final MutableDirectBuffer into,
        final long queryId,
        final long position,
        final RecordQuery recordQuery,
        final ResultPage page)
    {
        found.wrapAndApplyHeader(into, 0, header)
            .queryId(queryId)
            .position(position)
            .epoch(recordQuery.fieldsHash())
            .queryHash(recordQuery.wordsHash());
        final ColumnSelection columns = recordQuery.columns();
        final ColumnsEncoder described = found.columnsCount(columns.size());
        for (int i = 0; i < columns.size(); i++)
        {
            final ResultColumn column = columns.get(i);
            final byte[] name = columns.name(i);
            described.next().kind(column.kind()).bytes((short)column.bytes()).putName(name, 0, name.length);
        }
        writeEnd(page, writeRecords(page, columns));
        return found.limit();
    }

    private int writeRecords(final ResultPage page, final ColumnSelection columns)
    {
        final RecordsEncoder records = found.recordsCount(page.size());
        int count = 0;
        while (count < page.size())
        {
            final int length = writeCells(page.slot(count), columns);
            if (found.limit() + RecordsEncoder.cellsHeaderLength() + length > RESULT_BYTES_MAX)
            {
                break;
            }
            records.next().putCells(cells, 0, length);
            count++;
        }
        records.resetCountToIndex();
        return count;
    }

    private int writeCells(final int slot, final ColumnSelection columns)
    {
        int length = 0;
        for (int i = 0; i < columns.size(); i++)
        {
            length += columns.get(i).writer().write(cells, length, slot, clock.nowMs());
        }
        return length;
    }

    /** The next page continues after the last record that was written. */
    private void writeEnd(final ResultPage page, final int count)
    {
        final boolean isWhole = count == page.size();
        found.afterValue(isWhole ? page.lastValue() : page.value(count - 1))
            .afterKey(isWhole ? page.lastKey() : page.key(count - 1))
            .hasMore(isWhole && !page.hasMore() ? BooleanType.FALSE : BooleanType.TRUE);
    }
}
