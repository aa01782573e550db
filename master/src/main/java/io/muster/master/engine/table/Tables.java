package io.muster.master.engine.table;

import java.util.ArrayList;
import java.util.List;

/** All tables of an engine, sorted by the template ids of their records. Snapshots have the same order. */
public final class Tables
{
    private final List<Table> tables = new ArrayList<>();
    private final long[] initialSettings;

    /** @param initialSettings values by the number of their {@code ClusterSetting}, until {@link #applyLimits}. */
    public Tables(final long[] initialSettings)
    {
        this.initialSettings = initialSettings.clone();
    }

    /**
     * Adds an empty table, before the engine applies or restores anything.
     *
     * @throws IllegalStateException if the definition lacks its limit, its bytes or its first level.
     */
    public Table add(final TableDefinition definition)
    {
        final int recordsMax = definition.recordsMax(initialSettings);
        if (recordsMax < 1 || definition.recordBytes() < definition.blockBytes() || definition.firstLevel() < 1)
        {
            throw new IllegalStateException(
                "the table " + definition.name() + " must declare its limit, recordBytes and firstLevel");
        }
        int index = 0;
        while (index < tables.size() && tables.get(index).definition().templateId() < definition.templateId())
        {
            index++;
        }
        if (index < tables.size() && tables.get(index).definition().templateId() == definition.templateId())
        {
            throw new IllegalStateException("there is a table of " + definition.name() + " already");
        }
        tables.add(index, new Table(definition, recordsMax));
        return tables.get(index);
    }

    /** Applies the limits of other settings or of another level. Existing records stay, even beyond them. */
    public void applyLimits(final long[] settings, final int featureLevel)
    {
        tables.forEach((table) -> table.slab().limit(table.definition().recordsMaxAt(settings, featureLevel)));
    }

    /** Returns the most memory outside the heap that the tables of a feature level take with settings, in bytes. */
    public long bytesMax(final long[] settings, final int featureLevel)
    {
        return tables.stream().map(Table::definition)
            .filter((definition) -> definition.firstLevel() <= featureLevel)
            .mapToLong((definition) ->
                (long)definition.recordsMaxAt(settings, featureLevel) * definition.recordBytesAt(featureLevel))
            .sum();
    }

    /** Selects the indexes of a feature level, before records are restored. */
    public void restoreLevel(final int featureLevel)
    {
        tables.forEach((table) -> table.restoreLevel(featureLevel));
    }

    /** Adds the indexes of a higher feature level. */
    public void raiseLevel(final int featureLevel)
    {
        tables.forEach((table) -> table.raiseLevel(featureLevel));
    }

    /** Returns the number of tables. */
    public int count()
    {
        return tables.size();
    }

    /** Returns a table by its index, from 0. */
    public Table get(final int index)
    {
        return tables.get(index);
    }

    /** Returns the index of the table whose records have a template id, or -1. */
    public int indexOf(final int templateId)
    {
        for (int i = 0; i < tables.size(); i++)
        {
            if (tables.get(i).definition().templateId() == templateId)
            {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns the differences from another engine: table, slot, fields and values of each different record.
     *
     * @param foundMax maximum number of records.
     */
    public List<String> differencesFrom(final Tables other, final int foundMax)
    {
        final List<String> found = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++)
        {
            TableDifference.between(tables.get(i), other.tables.get(i), found, foundMax);
        }
        return found;
    }
}
