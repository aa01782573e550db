package io.muster.master.engine.findrecords;

import io.muster.codecs.Cells;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.query.Search;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.Column;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table with its search, the fields that queries may name, and the columns of results. */
final class SearchableTable
{
    /** Maximum number of columns of a table. */
    static final int COLUMNS_MAX = 64;

    private final Table table;
    private final Search search;
    private final GameTypeDirectory gameTypes;
    private final GameAttributes games;
    private final ResultColumn[] columns;
    private final byte[][] columnNames;
    private final long[] columnKeywords;
    private final byte[] fieldNames;
    private final UnsafeBuffer gameType = new UnsafeBuffer(new byte[GameTypes.LENGTH]);

    /**
     * Makes a table searchable, after all of its computed columns were added.
     *
     * @param gameTypes names of the game types, whose numbers the records contain.
     * @param games     attributes and tags of the records, or null if they have none.
     * @throws IllegalStateException if the longest record does not fit into a result.
     */
    SearchableTable(final Table table, final GameTypeDirectory gameTypes, final GameAttributes games)
    {
        this.table = table;
        this.gameTypes = gameTypes;
        this.games = games;
        search = new Search(table);
        columns = columnsOf(table).toArray(new ResultColumn[0]);
        columnNames = Stream.of(columns).map((column) -> column.name().getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);
        columnKeywords = Stream.of(columns).map(ResultColumn::name)
            .mapToLong((name) -> Keyword.isKeyword(name) ? Keyword.of(name) : Keyword.NONE).toArray();
        fieldNames = table.definition().columns().stream().filter(Column::isPublic)
            .map((column) -> column.field().name()).collect(Collectors.joining(" "))
            .getBytes(StandardCharsets.US_ASCII);
        if (columns.length > COLUMNS_MAX || !RecordWriter.isRoomFor(columns))
        {
            throw new IllegalStateException("a record of " + table.definition().name() + " does not fit into a result");
        }
    }

    /** Returns a column for each public field, or the column that replaces it, then the other columns. */
    private List<ResultColumn> columnsOf(final Table source)
    {
        final List<ResultColumn> shown = new ArrayList<>();
        for (final Column column : source.definition().columns())
        {
            if (column.isPublic())
            {
                shown.add(source.computed().stream().filter((it) -> column.field().equals(it.insteadOf()))
                    .findFirst().orElseGet(() -> columnOf(column)));
            }
        }
        source.computed().stream().filter((it) -> it.insteadOf() == null).forEach(shown::add);
        shown.addAll(games == null ? List.of() : games.columns());
        return shown;
    }

    private ResultColumn columnOf(final Column column)
    {
        return column.type() != Column.ColumnType.GAME_TYPE ? ResultColumn.of(column, table.slab()) :
            ResultColumn.text(column.field().name(), GameTypes.LENGTH, (into, index, slot, nowMs) ->
            {
                final int number = (int)table.slab().get(slot, column.field());
                if (number == 0)
                {
                    return Cells.putText(into, index, "");
                }
                GameTypes.put(gameType, 0, gameTypes.head(number), gameTypes.tail(number));
                return Cells.putText(into, index, gameType, 0, GameTypes.LENGTH);
            });
    }

    /** Returns the index of the column with a name, or -1. */
    int column(final long name)
    {
        for (int i = 0; i < columnKeywords.length; i++)
        {
            if (columnKeywords[i] == name && name != Keyword.NONE)
            {
                return i;
            }
        }
        return -1;
    }

    ResultColumn column(final int index)
    {
        return columns[index];
    }

    /** Returns the name of a column in ASCII. */
    byte[] columnName(final int index)
    {
        return columnNames[index];
    }

    /** Returns the number of columns. */
    int columns()
    {
        return columns.length;
    }

    /** Returns the names of the fields that queries may name, separated by blanks. */
    byte[] fieldNames()
    {
        return fieldNames;
    }

    /** Returns the name of the table as a keyword. */
    long name()
    {
        return table.definition().keyword();
    }

    GameTypeDirectory gameTypes()
    {
        return gameTypes;
    }

    /** Returns the search for the table. */
    Search search()
    {
        return search;
    }

    /** Returns the attributes and tags of games, or null if the table has none. */
    GameAttributes games()
    {
        return games;
    }

    /** Returns the field with a name, or null. */
    Column find(final long name)
    {
        return table.definition().find(name);
    }

    /** The attributes and tags of instances. Each game type declares its own names for these fields. */
    interface GameAttributes
    {
        /** The result for an unknown attribute or tag. */
        int NONE = -1;

        /** Returns the columns with the attributes and tags. */
        List<ResultColumn> columns();

        /** Returns the index of the attribute with a name, or {@link #NONE}. */
        int attribute(int type, long name);

        /** True if the attribute contains words, false if it contains numbers. */
        boolean holdsWords(int type, int attribute);

        /** Returns the bit of the tag with a name, or {@link #NONE}. */
        int tag(int type, long name);

        /** Returns the field with the number of the game type. */
        Field typeField();

        /** Returns the field of an attribute. */
        Field attributeField(int attribute);

        /** Returns the field with a bit for each attribute that is set. */
        Field attributesSetField();

        /** Returns the field with a bit for each tag that is set. */
        Field tagsField();
    }
}
