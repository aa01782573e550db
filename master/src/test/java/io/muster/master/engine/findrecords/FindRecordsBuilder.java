package io.muster.master.engine.findrecords;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** Builds a FindRecords message. */
public final class FindRecordsBuilder
{
    private record ConditionFields(long field, ConditionTest test, long low, long high)
    {
    }

    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final List<ConditionFields> conditions = new ArrayList<>();
    private final List<String> columns = new ArrayList<>();
    private final long table;
    private String gameType = "";
    private long orderBy;
    private int recordsMax = 100;
    private boolean isExplained;
    private String text = "";
    private long epoch;
    private long queryHash;
    private long afterValue;
    private long afterKey;
    private long position;
    private int nodeId;
    private int length;

    public FindRecordsBuilder(final String table)
    {
        this.table = Keyword.of(table);
    }

    /** For the running instances of a game that have a free seat, oldest first. */
    public static FindRecordsBuilder open(final String gameType)
    {
        return new FindRecordsBuilder("instances").text("open-type", gameType).orderBy("open-type")
            .columns("id", "seats-taken", "seats-max");
    }

    public FindRecordsBuilder columns(final String... names)
    {
        columns.addAll(List.of(names));
        return this;
    }

    public FindRecordsBuilder equal(final String field, final long value)
    {
        return condition(field, ConditionTest.EQUAL, value, 0);
    }

    public FindRecordsBuilder equal(final String field, final String word)
    {
        return condition(field, ConditionTest.EQUAL, Keyword.of(word), 0);
    }

    public FindRecordsBuilder range(final String field, final long low, final long high)
    {
        return condition(field, ConditionTest.RANGE, low, high);
    }

    public FindRecordsBuilder tagged(final String tag)
    {
        return condition(tag, ConditionTest.TAGGED, 0, 0);
    }

    public FindRecordsBuilder text(final String field, final String newText)
    {
        text = newText;
        return condition(field, ConditionTest.TEXT, 0, 0);
    }

    public FindRecordsBuilder condition(final String field, final ConditionTest test, final long low, final long high)
    {
        conditions.add(new ConditionFields(Keyword.of(field), test, low, high));
        return this;
    }

    public FindRecordsBuilder of(final String newGameType)
    {
        gameType = newGameType;
        return this;
    }

    public FindRecordsBuilder orderBy(final String field)
    {
        orderBy = Keyword.of(field);
        return this;
    }

    public FindRecordsBuilder limit(final int records)
    {
        recordsMax = records;
        return this;
    }

    public FindRecordsBuilder explained()
    {
        isExplained = true;
        return this;
    }

    public FindRecordsBuilder by(final int newNodeId, final long newPosition)
    {
        nodeId = newNodeId;
        position = newPosition;
        return this;
    }

    public FindRecordsBuilder after(final long newEpoch, final long newQueryHash, final long value, final long key)
    {
        epoch = newEpoch;
        queryHash = newQueryHash;
        afterValue = value;
        afterKey = key;
        return this;
    }

    /** Encodes the message at the start of the buffer. */
    public MutableDirectBuffer encoded(final long queryId)
    {
        final FindRecordsEncoder encoder = new FindRecordsEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .queryId(queryId)
            .position(position)
            .table(table)
            .orderBy(orderBy)
            .epoch(epoch)
            .queryHash(queryHash)
            .afterValue(afterValue)
            .afterKey(afterKey)
            .nodeId(nodeId)
            .putGameType(gameType.isEmpty() ? new byte[GameTypes.LENGTH] : GameTypes.bytesOf(gameType), 0)
            .recordsMax((short)recordsMax)
            .isExplained(isExplained ? BooleanType.TRUE : BooleanType.FALSE);
        final FindRecordsEncoder.ConditionsEncoder group = encoder.conditionsCount(conditions.size());
        for (final ConditionFields condition : conditions)
        {
            group.next().field(condition.field).low(condition.low).high(condition.high).test(condition.test);
        }
        final FindRecordsEncoder.ColumnsEncoder names = encoder.columnsCount(columns.size());
        columns.forEach((name) -> names.next().column(Keyword.of(name)));
        encoder.text(text);
        length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        return buffer;
    }

    /** Returns the length of the message that was encoded last. */
    public int length()
    {
        return length;
    }

    public FindRecordsDecoder decoded()
    {
        return new FindRecordsDecoder().wrapAndApplyHeader(encoded(QueryResult.QUERY_ID), 0,
            new MessageHeaderDecoder());
    }
}
