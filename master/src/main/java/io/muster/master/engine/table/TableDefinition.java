package io.muster.master.engine.table;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.Keyword;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;

import java.util.ArrayList;
import java.util.List;

/**
 * The definition of a kind of record: its message in the schema, its fields and their indexes. Snapshots, the digest,
 * queries and comparisons of engines are derived from it.
 * <p>
 * A directory class declares the definition and each field as constants. The definition is complete when the class is
 * initialized, and never changes. The order of the fields with a {@link IndexDefinition.Kind#GROUP} determines the
 * order of their links in a snapshot: append such fields, never reorder them.
 * <p>
 * A table of the engine also declares its limit, the memory of a record and its first feature level. The limits in
 * force and the master's memory check follow from these three.
 */
public final class TableDefinition
{
    /** Operators are warned of a table from this part of its limit on. */
    public static final int WARNING_PERCENT = 80;

    private final String name;
    private final long keyword;
    private final int templateId;
    private final int blockBytes;
    private final List<Column> columns = new ArrayList<>();
    private final List<IndexDefinition> indexes = new ArrayList<>();
    private ClusterSetting limit;
    private int recordsMin;
    private int factor = 1;
    private int warningPercent = WARNING_PERCENT;
    private int recordBytes;
    private int firstLevel;
    private int laterRecordBytes;
    private int laterLevel = Integer.MAX_VALUE;
    private int earlierRecordsMax;
    private int limitLevel;

    /**
     * Creates a definition without fields.
     *
     * @param name       name of the table in queries: a {@link Keyword}.
     * @param templateId of the record's message. Tables are sorted by this number.
     * @param blockBytes of the record's message.
     */
    public TableDefinition(final String name, final int templateId, final int blockBytes)
    {
        this.name = name;
        keyword = Keyword.of(name);
        this.templateId = templateId;
        this.blockBytes = blockBytes;
    }

    /** Declares a limit of records that never changes. */
    public TableDefinition limit(final int recordsMax)
    {
        return limit(null, recordsMax);
    }

    /** Declares the setting that limits the records. If the setting is lowered, existing records stay. */
    public TableDefinition limit(final ClusterSetting setting)
    {
        return limit(setting, 1);
    }

    /** Declares the setting that limits the records, and the limit for lower values of the setting. */
    public TableDefinition limit(final ClusterSetting setting, final int atLeast)
    {
        limit = setting;
        recordsMin = atLeast;
        return this;
    }

    /** Declares the lower limit that released levels have. Their replicas refuse there, and have no more memory. */
    public TableDefinition limitBelow(final int level, final int recordsMax)
    {
        limitLevel = level;
        earlierRecordsMax = recordsMax;
        return this;
    }

    /** Declares that the limit is a multiple of its setting. */
    public TableDefinition times(final int recordsPerUnit)
    {
        factor = recordsPerUnit;
        return this;
    }

    /** Declares that a full table is normal, as for a history whose newest record replaces its oldest. */
    public TableDefinition neverWarns()
    {
        warningPercent = 0;
        return this;
    }

    /** Declares that requests are refused from a part of the limit on, so that operators are warned before that. */
    public TableDefinition refusesAtPercent(final int percent)
    {
        warningPercent = WARNING_PERCENT * percent / 100;
        return this;
    }

    /** Declares the most memory outside the heap that a record takes, indexes included. A test verifies the bound. */
    public TableDefinition recordBytes(final int bytes)
    {
        recordBytes = bytes;
        return this;
    }

    /** Declares another bound from a feature level on, as for a level that fills a new field or index. */
    public TableDefinition recordBytes(final int bytes, final int fromLevel)
    {
        laterRecordBytes = bytes;
        laterLevel = fromLevel;
        return this;
    }

    /** Declares the first feature level with this table. Below that level the table is empty and needs no memory. */
    public TableDefinition firstLevel(final int level)
    {
        firstLevel = level;
        return this;
    }

    /** Declares the id: a positive number that is unique and never reused. It must be first, and is always indexed. */
    public Field id(final String fieldName, final int offset, final int bytes)
    {
        if (!columns.isEmpty())
        {
            throw new IllegalStateException("the id of " + name + " must be first");
        }
        return add(new Column(new Field(fieldName, offset, bytes), Column.ColumnType.VALUE, List.of()),
            IndexDefinition.Kind.UNIQUE);
    }

    /** Declares a number that queries may name. */
    public Field number(final String fieldName, final int offset, final int bytes, final IndexDefinition.Kind... kinds)
    {
        return add(new Column(new Field(fieldName, offset, bytes), Column.ColumnType.VALUE, List.of()), kinds);
    }

    /** Declares a text, padded with zeros, that queries may name. */
    public Field text(final String fieldName, final int offset, final int bytes, final IndexDefinition.Kind... kinds)
    {
        return number(fieldName, offset, bytes, kinds);
    }

    /**
     * Declares an enum value of one byte that queries may name.
     *
     * @param words names of the values, in order; empty for a value without a name.
     */
    public Field words(final String fieldName, final int offset, final List<String> words,
        final IndexDefinition.Kind... kinds)
    {
        return add(new Column(new Field(fieldName, offset, Byte.BYTES), Column.ColumnType.WORDS, words), kinds);
    }

    /** Declares a byte that is 1 or 0; queries name these yes and no. */
    public Field flag(final String fieldName, final int offset)
    {
        return add(new Column(new Field(fieldName, offset, Byte.BYTES), Column.ColumnType.FLAG, List.of("no", "yes")));
    }

    /** Declares a {@link Keyword} that queries may name. */
    public Field keyword(final String fieldName, final int offset, final IndexDefinition.Kind... kinds)
    {
        return add(new Column(new Field(fieldName, offset, Long.BYTES), Column.ColumnType.KEYWORD, List.of()), kinds);
    }

    /** Declares the number of a game type, which queries may name by its text. */
    public Field gameType(final String fieldName, final int offset, final IndexDefinition.Kind... kinds)
    {
        return add(
            new Column(new Field(fieldName, offset, Integer.BYTES), Column.ColumnType.GAME_TYPE, List.of()), kinds);
    }

    /** Declares a number or text that queries may not name. */
    public Field internal(final String fieldName, final int offset, final int bytes,
        final IndexDefinition.Kind... kinds)
    {
        return add(new Column(new Field(fieldName, offset, bytes), Column.ColumnType.INTERNAL, List.of()), kinds);
    }

    private Field add(final Column column, final IndexDefinition.Kind... kinds)
    {
        columns.add(column);
        for (final IndexDefinition.Kind kind : kinds)
        {
            indexes.add(new IndexDefinition(kind, column.field()));
        }
        return column.field();
    }

    /** Declares an index of the kind {@link IndexDefinition.Kind#SORTED_WITHIN}. */
    public IndexDefinition sortedWithin(final Field field, final Field... within)
    {
        final IndexDefinition index =
            new IndexDefinition(IndexDefinition.Kind.SORTED_WITHIN, field, List.of(within), 0);
        indexes.add(index);
        return index;
    }

    /** Declares an index of the kind {@link IndexDefinition.Kind#RANKED}. */
    public IndexDefinition ranked(final Field ranking, final Field keyHigh, final Field keyLow)
    {
        final IndexDefinition index =
            new IndexDefinition(IndexDefinition.Kind.RANKED, ranking, List.of(keyHigh, keyLow), 0);
        indexes.add(index);
        return index;
    }

    /**
     * Declares an index of the kind {@link IndexDefinition.Kind#GROUP} over a field of an earlier feature level.
     * Replicas build it when the cluster reaches the level.
     *
     * @param level the first one that has the index. It must follow all groups of earlier levels.
     */
    public IndexDefinition group(final Field field, final int level)
    {
        final IndexDefinition index = new IndexDefinition(IndexDefinition.Kind.GROUP, field, List.of(), level);
        indexes.add(index);
        return index;
    }

    /** Returns the name of the table. */
    public String name()
    {
        return name;
    }

    /** Returns the name of the table as a keyword. */
    public long keyword()
    {
        return keyword;
    }

    /** Returns the template id of the record's message. */
    public int templateId()
    {
        return templateId;
    }

    /** Returns the limit of records. @param settings values by the number of their {@link ClusterSetting}. */
    public int recordsMax(final long[] settings)
    {
        return limit == null ? recordsMin : Math.max(recordsMin, Math.toIntExact(factor * settings[limit.value()]));
    }

    /** Returns the limit of records at a feature level. */
    int recordsMaxAt(final long[] settings, final int featureLevel)
    {
        return featureLevel < limitLevel ? earlierRecordsMax : recordsMax(settings);
    }

    /** Returns the setting that limits the records, or null if the limit is fixed. */
    public ClusterSetting limitSetting()
    {
        return limit;
    }

    /** Returns the part of the limit from which operators are warned; 0 for never, as for a table of one record. */
    public int warningPercent()
    {
        return limit == null && recordsMin == 1 ? 0 : warningPercent;
    }

    /** Returns the most memory of a record at any feature level, in bytes. */
    public int recordBytes()
    {
        return Math.max(recordBytes, laterRecordBytes);
    }

    /** Returns the most memory of a record at a feature level, in bytes. */
    public int recordBytesAt(final int featureLevel)
    {
        return featureLevel < laterLevel ? recordBytes : laterRecordBytes;
    }

    /** Returns the first feature level with this table. */
    public int firstLevel()
    {
        return firstLevel;
    }

    int blockBytes()
    {
        return blockBytes;
    }

    /** Returns the fields in the order in which they were declared. */
    public List<Column> columns()
    {
        return List.copyOf(columns);
    }

    /** Returns the indexes: the id first, then in the order in which they were declared. */
    List<IndexDefinition> indexes()
    {
        return List.copyOf(indexes);
    }

    /** Returns the field with a name that queries may use, or null. Allocates nothing. */
    public Column find(final long keyword)
    {
        for (int i = 0; i < columns.size(); i++)
        {
            if (columns.get(i).isPublic() && columns.get(i).keyword() == keyword)
            {
                return columns.get(i);
            }
        }
        return null;
    }
}
