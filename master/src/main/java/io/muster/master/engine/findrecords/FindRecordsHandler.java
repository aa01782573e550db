package io.muster.master.engine.findrecords;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryExplainedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.query.ResultPage;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.codecs.RefusalCode.FIELD_UNKNOWN;
import static io.muster.codecs.RefusalCode.GAME_TYPE_UNKNOWN;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.QUERY_TOO_DEAR;
import static io.muster.codecs.RefusalCode.TABLE_UNKNOWN;

/** Runs {@code FindRecords} queries on every table. */
public final class FindRecordsHandler
{
    private static final byte[] NOTHING = {};

    private final RecordQuery recordQuery = new RecordQuery();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final QueryExplainedEncoder queryExplained = new QueryExplainedEncoder();
    private final Directories directories;
    private final RecordWriter writer;
    private SearchableTable[] searchables = {};
    private byte[] tableNames = NOTHING;
    private byte[] known = NOTHING;
    private int length;
    private long recordsRead;

    /** @param clock the time for ages. */
    public FindRecordsHandler(final Directories directories, final LogClock clock)
    {
        this.directories = directories;
        writer = new RecordWriter(clock);
    }

    /**
     * Runs a query that has passed the frame check.
     *
     * @param position the last position applied, which is sent with the result.
     * @param result   receives the result from index 0, unless the query is refused.
     * @return NONE if there is a result of {@link #length} bytes, otherwise the reason for the refusal.
     */
    public RefusalCode run(final FindRecordsDecoder query, final long position, final MutableDirectBuffer result)
    {
        final SearchableTable searchable = find(query.table());
        if (searchable == null)
        {
            known = tableNames;
            return TABLE_UNKNOWN;
        }
        final RefusalCode refusal = run(query, position, result, searchable);
        known = refusal == FIELD_UNKNOWN ? searchable.fieldNames() : NOTHING;
        return refusal;
    }

    /** Returns the number of records that all queries have read. */
    public long recordsRead()
    {
        return recordsRead;
    }

    /** Returns the length of the last result in bytes. */
    public int length()
    {
        return length;
    }

    /** Returns the names that the last query could have used instead of an unknown one, separated by blanks. */
    public byte[] known()
    {
        return known;
    }

    private SearchableTable find(final long table)
    {
        if (searchables.length != directories.tables().count())
        {
            readTables(directories.tables());
        }
        for (final SearchableTable searchable : searchables)
        {
            if (searchable.name() == table)
            {
                return searchable;
            }
        }
        return null;
    }

    /** Called at the first query, when all directories have added their tables. */
    private void readTables(final Tables tables)
    {
        searchables = IntStream.range(0, tables.count()).mapToObj(tables::get).map(this::searchableOf)
            .toArray(SearchableTable[]::new);
        tableNames = IntStream.range(0, tables.count()).mapToObj((i) -> tables.get(i).definition().name())
            .collect(Collectors.joining(" ")).getBytes(StandardCharsets.US_ASCII);
    }

    private SearchableTable searchableOf(final Table table)
    {
        final boolean isOfInstances = table == directories.instances().table();
        return new SearchableTable(table, directories.gameTypes(),
            isOfInstances ? new GameFields(directories.attributes(), directories.instances()) : null);
    }

    private RefusalCode run(
        final FindRecordsDecoder query,
        final long position,
        final MutableDirectBuffer result,
        final SearchableTable searchable)
    {
        final int typeIndex = query.offset() + FindRecordsDecoder.gameTypeEncodingOffset();
        final long head = GameTypes.head(query.buffer(), typeIndex);
        final long tail = GameTypes.tail(query.buffer(), typeIndex);
        final boolean hasGameType = (head | tail) != 0;
        final int type = hasGameType ? directories.gameTypes().numberOf(head, tail) : 0;
        if (hasGameType && searchable.games() == null)
        {
            return FIELD_UNKNOWN;
        }
        if (hasGameType && type == 0)
        {
            return GAME_TYPE_UNKNOWN;
        }

        final RefusalCode refusal = recordQuery.read(query, searchable, type);
        if (refusal != NONE)
        {
            return refusal;
        }
        if (query.isExplainedRaw() == BooleanType.TRUE.value())
        {
            explain(query.queryId(), position, result, searchable);
            return NONE;
        }
        final ResultPage page = searchable.search().run(recordQuery.query());
        recordsRead += searchable.search().recordsRead();
        length = page == null ? 0 : writer.write(result, query.queryId(), position, recordQuery, page);
        return page == null ? QUERY_TOO_DEAR : NONE;
    }

    private void explain(
        final long queryId, final long position, final MutableDirectBuffer result, final SearchableTable searchable)
    {
        queryExplained.wrapAndApplyHeader(result, 0, header)
            .queryId(queryId)
            .position(position)
            .text(searchable.search().explain(recordQuery.query()));
        length = queryExplained.limit();
    }
}
