package io.muster.world.link;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A search in a table of the master, with the names that {@code ./muster find} uses. Do not change a sent search. */
public final class RecordSearch
{
    /** Records of a page. A page has fewer if they do not fit into one message. */
    public static final int RECORDS_MAX = 100;

    private final List<FieldCondition> conditions = new ArrayList<>();
    private final long table;

    private List<Long> columns = List.of();
    private long orderBy;
    private int recordsMax = RECORDS_MAX;
    private FoundRecords.NextPage after = new FoundRecords.NextPage(0, 0, 0, 0);

    private record FieldCondition(long field, ConditionTest test, long low, long high)
    {
    }

    public RecordSearch(final String table)
    {
        this.table = Keyword.of(table);
    }

    /** Keeps the records whose field is a number or a keyword. */
    public RecordSearch where(final String field, final long value)
    {
        conditions.add(new FieldCondition(Keyword.of(field), ConditionTest.EQUAL, value, value));
        return this;
    }

    /** Keeps the records whose field is in a range, both ends included. */
    public RecordSearch where(final String field, final long low, final long high)
    {
        conditions.add(new FieldCondition(Keyword.of(field), ConditionTest.RANGE, low, high));
        return this;
    }

    /** Reads these columns only, so that more records fit into a page. */
    public RecordSearch columns(final String... names)
    {
        columns = Stream.of(names).map(Keyword::of).toList();
        return this;
    }

    /** Orders the records by a numeric field, lowest first. */
    public RecordSearch orderBy(final String field)
    {
        orderBy = Keyword.of(field);
        return this;
    }

    /** @param count 1 to {@link #RECORDS_MAX}. */
    public RecordSearch limit(final int count)
    {
        recordsMax = count;
        return this;
    }

    /** Continues after a page of the same search. */
    public RecordSearch after(final FoundRecords.NextPage next)
    {
        after = next;
        return this;
    }

    int encode(final MutableDirectBuffer buffer, final MessageHeaderEncoder header, final ReplicaQueries.QueryHead head)
    {
        final FindRecordsEncoder query = new FindRecordsEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(head.queryId()).position(head.position()).nodeId(head.nodeId()).table(table).orderBy(orderBy)
            .epoch(after.epoch()).queryHash(after.queryHash()).afterValue(after.value()).afterKey(after.key())
            .gameType("").recordsMax((short)recordsMax).isExplained(BooleanType.FALSE);
        final FindRecordsEncoder.ConditionsEncoder tests = query.conditionsCount(conditions.size());
        conditions.forEach((it) -> tests.next().field(it.field).low(it.low).high(it.high).test(it.test));
        final FindRecordsEncoder.ColumnsEncoder names = query.columnsCount(columns.size());
        columns.forEach((it) -> names.next().column(it));
        return query.text("").limit();
    }
}
