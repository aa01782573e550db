package io.muster.failover.simulation.scan;

import io.muster.codecs.Keyword;
import io.muster.master.engine.Engine;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the numbers of one table of an engine, without a query. */
public final class TableScan
{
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
        return slot == Slab.NONE ? 0 : table.slab().get(slot, table.definition().find(Keyword.of(field)).field());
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
