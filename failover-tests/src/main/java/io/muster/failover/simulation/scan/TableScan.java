package io.muster.failover.simulation.scan;

import io.muster.master.engine.Engine;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Column;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the numbers of one table of an engine, without a query. */
public final class TableScan
{
    private final Map<String, Field> fields = new HashMap<>();
    private final Table table;

    public TableScan(final Engine engine, final String name)
    {
        final Tables tables = engine.tables();
        table = IntStream.range(0, tables.count()).mapToObj(tables::get)
            .filter((it) -> it.definition().name().equals(name)).findFirst().orElseThrow();
    }

    /** Returns a field of the record with an id, or 0 if there is no such record. */
    public long get(final long id, final String field)
    {
        final int slot = table.find(id);
        return slot == Slab.NONE ? 0 : table.slab().get(slot, fields.computeIfAbsent(field, this::fieldOf));
    }

    private Field fieldOf(final String name)
    {
        return table.definition().columns().stream().map(Column::field).filter((it) -> it.name().equals(name))
            .findFirst().orElseThrow();
    }

    /** Returns a computed number of the record with an id. The number must not be negative. */
    public long computed(final long id, final String column)
    {
        final UnsafeBuffer cell = new UnsafeBuffer(new byte[Long.BYTES]);
        table.computed().stream().filter((it) -> it.name().equals(column)).findFirst().orElseThrow()
            .writer().write(cell, 0, table.find(id), 0);

        return cell.getLong(0, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the slot of the record with an id. */
    public int slotOf(final long id)
    {
        return table.find(id);
    }

    /** Returns the number of records that still fit. */
    public int room()
    {
        return table.slab().recordsMax() - table.slab().count();
    }

    /** Returns the ids of all records, in the order of their slots. */
    public List<Long> ids()
    {
        final List<Long> ids = new ArrayList<>();
        for (int slot = table.slab().next(0); slot != Slab.NONE; slot = table.slab().next(slot + 1))
        {
            ids.add(table.slab().get(slot, table.idField()));
        }
        return ids;
    }

    /** Returns some fields of all records. */
    public List<List<Long>> rows(final String... fields)
    {
        final List<List<Long>> rows = new ArrayList<>();
        for (int slot = table.slab().next(0); slot != Slab.NONE; slot = table.slab().next(slot + 1))
        {
            final long id = table.slab().get(slot, table.idField());
            rows.add(Stream.of(fields).map((field) -> get(id, field)).toList());
        }

        return rows;
    }
}
