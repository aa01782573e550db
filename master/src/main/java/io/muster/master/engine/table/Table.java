package io.muster.master.engine.table;

import io.muster.master.engine.index.BitmapIndex;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.Index;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.RankIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A slab and its indexes. Only this class adds records to indexes and removes them.
 * <p>
 * A record is created in three steps: {@link #allocate} it, set its fields in the {@link #slab}, {@link #link} it.
 * After that, {@link #put} changes its indexed fields. The other fields may be changed in the slab.
 */
public final class Table
{
    private final TableDefinition definition;
    private final Slab slab;
    private final Field idField;
    private final List<IndexDefinition> indexDefinitions;
    private final Index[] indexes;
    /** The indexes that the feature level has. */
    private Index[] active;
    /** For each byte offset of the record, the active indexes that must be updated when the field there changes. */
    private final Index[][] indexesByOffset;
    private int level = Integer.MAX_VALUE;
    private final List<ResultColumn> computed = new ArrayList<>();
    private long nextId = 1;

    /**
     * Creates an empty table.
     *
     * @param definition of its records.
     * @param recordsMax limit beyond which {@link #allocate} returns {@link Slab#NONE}.
     */
    public Table(final TableDefinition definition, final int recordsMax)
    {
        this.definition = definition;
        indexDefinitions = definition.indexes();
        idField = indexDefinitions.get(0).field();
        final long groups = indexDefinitions.stream().filter((it) -> it.kind() == IndexDefinition.Kind.GROUP).count();
        slab = new Slab(definition.blockBytes(), 2 * (int)groups, recordsMax);
        indexes = new Index[indexDefinitions.size()];
        int link = 0;
        for (int i = 0; i < indexes.length; i++)
        {
            indexes[i] = make(indexDefinitions.get(i), link);
            link += indexDefinitions.get(i).kind() == IndexDefinition.Kind.GROUP ? 2 : 0;
        }
        indexesByOffset = new Index[slab.blockBytes()][];
        activate();
    }

    /** Selects the indexes of a feature level, before records are restored. */
    void restoreLevel(final int featureLevel)
    {
        if (featureLevel != level)
        {
            level = featureLevel;
            activate();
        }
    }

    /** Adds the indexes of a higher feature level. Their groups get the records in slot order. */
    void raiseLevel(final int featureLevel)
    {
        final int before = level;
        restoreLevel(featureLevel);
        for (int i = 0; i < indexes.length; i++)
        {
            if (indexDefinitions.get(i).level() > before && isActive(i))
            {
                linkAll(indexes[i]);
            }
        }
    }

    private boolean isActive(final int declared)
    {
        return indexDefinitions.get(declared).level() <= level;
    }

    private void activate()
    {
        active = IntStream.range(0, indexes.length).filter(this::isActive).mapToObj((i) -> indexes[i])
            .toArray(Index[]::new);
        Arrays.fill(indexesByOffset, new Index[0]);
        for (final IndexDefinition index : indexDefinitions)
        {
            indexesByOffset[index.field().offset()] = indexesOver(index.field().offset());
            index.within().forEach((part) -> indexesByOffset[part.offset()] = indexesOver(part.offset()));
        }
    }

    /** Returns the size of the links that each record has at a feature level, in bytes. */
    public int linkBytes(final int featureLevel)
    {
        return 2 * Integer.BYTES * (int)indexDefinitions.stream().filter((it) ->
            it.kind() == IndexDefinition.Kind.GROUP && it.level() <= featureLevel).count();
    }

    private Index[] indexesOver(final int at)
    {
        final List<Index> found = new ArrayList<>();
        for (int i = 0; i < indexes.length; i++)
        {
            if (isActive(i) && indexDefinitions.get(i).covers(at))
            {
                found.add(indexes[i]);
            }
        }
        return found.toArray(new Index[0]);
    }

    /** Returns the definition of the records. */
    public TableDefinition definition()
    {
        return definition;
    }

    /** Adds a computed column to the results of queries. Must be called before the first query. */
    public void show(final ResultColumn column)
    {
        computed.add(column);
    }

    /** Returns the computed columns, which results have in addition to the public fields or in place of one. */
    public List<ResultColumn> computed()
    {
        return computed;
    }

    /** Returns the id of the next record if this table assigns the ids, otherwise 1. */
    public long nextId()
    {
        return nextId;
    }

    /** Returns a new id, which no record of this table ever had. */
    public long takeId()
    {
        return nextId++;
    }

    /** Restores the id of the next record from a snapshot. */
    public void restoreNextId(final long snapshotNextId)
    {
        nextId = snapshotNextId;
    }

    /** Returns the records. */
    public Slab slab()
    {
        return slab;
    }

    /** Returns the field with the id, which is unique and never reused. */
    public Field idField()
    {
        return idField;
    }

    /**
     * Allocates an empty record that is in no index yet.
     *
     * @return {@link Slab#NONE} if the table is full.
     * @throws IllegalStateException below the table's first feature level: older replicas would have no such record.
     */
    public int allocate()
    {
        if (!isInLevel())
        {
            throw new IllegalStateException("feature level " + level + " has no table " + definition.name());
        }
        return slab.allocate();
    }

    /** True if the feature level has this table. */
    public boolean isInLevel()
    {
        return level >= definition.firstLevel();
    }

    /** Adds a record to all indexes, after its fields were set. */
    public void link(final int slot)
    {
        for (final Index index : active)
        {
            index.link(slot);
        }
    }

    /** Removes a record from all indexes and frees its slot. */
    public void remove(final int slot)
    {
        for (final Index index : active)
        {
            index.unlink(slot);
        }
        slab.free(slot);
    }

    /** Changes a number and updates the indexes over it. */
    public void put(final int slot, final Field field, final long value)
    {
        if (slab.get(slot, field) == value)
        {
            return;
        }
        final Index[] changed = indexesByOffset[field.offset()];
        for (final Index index : changed)
        {
            index.unlink(slot);
        }
        slab.put(slot, field, value);
        for (final Index index : changed)
        {
            index.link(slot);
        }
    }

    /** Changes a text and updates the indexes over it. */
    public void putText(final int slot, final Field field, final DirectBuffer text)
    {
        final Index[] changed = indexesByOffset[field.offset()];
        for (final Index index : changed)
        {
            index.unlink(slot);
        }
        slab.putText(slot, field, text, 0, text.capacity());
        for (final Index index : changed)
        {
            index.link(slot);
        }
    }

    /** Changes two numbers that have the same indexes, and updates each index once. */
    public void put(final int slot, final Field field, final long value, final Field other, final long otherValue)
    {
        final Index[] changed = indexesByOffset[field.offset()];
        for (final Index index : changed)
        {
            index.unlink(slot);
        }
        slab.put(slot, field, value);
        slab.put(slot, other, otherValue);
        for (final Index index : changed)
        {
            index.link(slot);
        }
    }

    /** Returns the slot of the record with an id, or {@link Slab#NONE}. */
    public int find(final long id)
    {
        return ((UniqueIndex)indexes[0]).find(id);
    }

    /**
     * Returns the index of a kind over a field.
     *
     * @return null if the feature level has none.
     */
    public Index index(final IndexDefinition.Kind kind, final Field field)
    {
        for (int i = 0; i < indexes.length; i++)
        {
            if (isActive(i) && indexDefinitions.get(i).kind() == kind && indexDefinitions.get(i).field().equals(field))
            {
                return indexes[i];
            }
        }
        return null;
    }

    /** Returns the definitions of the indexes, that of the id first. */
    public List<IndexDefinition> indexDefinitions()
    {
        return indexDefinitions;
    }

    /** Returns an index by its place in {@link #indexDefinitions}. */
    public Index index(final int declared)
    {
        return indexes[declared];
    }

    /** Builds the indexes after all records of a snapshot were loaded, links included. */
    public void rebuild()
    {
        rebuild(Integer.MAX_VALUE);
    }

    /**
     * Builds the indexes after all records of a snapshot were loaded.
     *
     * @param links number of links in the snapshot. Groups beyond them are new, and get their members in slot order.
     */
    public void rebuild(final int links)
    {
        int link = 0;
        for (final Index index : active)
        {
            link += index instanceof GroupIndex ? 2 : 0;
            if (index instanceof GroupIndex && link > links)
            {
                linkAll(index);
            }
            else
            {
                index.rebuild();
            }
        }
    }

    /** Returns the size of records and indexes in bytes. */
    public long bytes()
    {
        long bytes = slab.bytes();
        for (final Index index : indexes)
        {
            bytes += index.bytes();
        }
        return bytes;
    }

    private void linkAll(final Index index)
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            index.link(slot);
        }
    }

    private Index make(final IndexDefinition declared, final int link)
    {
        final Field field = declared.field();
        return switch (declared.kind())
        {
            case UNIQUE -> new UniqueIndex(slab, field);
            case UNIQUE_TEXT -> new UniqueTextIndex(slab, field);
            case GROUP -> new GroupIndex(slab, field, link);
            case SORTED -> new SortedIndex(slab, field, idField);
            case SORTED_NONZERO -> new SortedIndex(slab, field, idField, 0, true);
            case SORTED_WITHIN -> SortedIndex.ofPairs(slab, field, idField);
            case RANKED -> new RankIndex(slab, field, declared.within().get(0), declared.within().get(1));
            case BITMAP -> new BitmapIndex(slab, field);
        };
    }
}
