package io.muster.master.engine.directory;

import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.function.IntPredicate;

/**
 * Shows the facts of rooms in the results of queries for instances. Conditions cannot name these columns, so games
 * may have attributes of the same names.
 */
final class RoomColumns
{
    /** A longer label is cut, so that a page still has room for several instances. */
    private static final int LABEL_BYTES_MAX = 64;
    private static final byte DELETE = 0x7F;

    private RoomColumns()
    {
    }

    static void addTo(final InstanceDirectory instances, final RoomDirectory rooms)
    {
        final Table table = instances.table();
        table.show(flag("listed", instances::isListed));
        table.show(flag("locked", rooms::isLocked));
        table.show(flag("over", rooms::isOver));
        table.show(ResultColumn.number("spectators", Short.BYTES, (instance, nowMs) -> rooms.spectators(instance)));
        table.show(ResultColumn.keyword("code", rooms::code));
        table.show(ResultColumn.keyword("version", instances.versions()::nameOf));
        table.show(ResultColumn.text("label", LABEL_BYTES_MAX,
            (into, index, instance, nowMs) -> putLabel(into, index, rooms.label(instance))));
    }

    private static ResultColumn flag(final String name, final IntPredicate isSet)
    {
        return new ResultColumn(name, CellKind.FLAG, Byte.BYTES, Byte.BYTES, null,
            (into, index, instance, nowMs) -> Cells.putNumber(into, index, isSet.test(instance) ? 1 : 0, Byte.BYTES));
    }

    /** A label may be any bytes, also from a player. Control characters must not reach an operator's terminal. */
    private static int putLabel(final MutableDirectBuffer into, final int index, final DirectBuffer label)
    {
        final int length = Math.min(label.capacity(), LABEL_BYTES_MAX);
        into.putByte(index, (byte)length);
        for (int i = 0; i < length; i++)
        {
            final byte next = label.getByte(i);
            into.putByte(index + 1 + i, next >= 0 && next < ' ' || next == DELETE ? (byte)'?' : next);
        }
        return 1 + length;
    }
}
