package io.muster.master.engine.findrecords;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryExplainedDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.Engine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A decoded result, with one line for each row. The query must not have changed the engine. */
public final class QueryResult
{
    public static final long QUERY_ID = 77;

    public final List<String> rows = new ArrayList<>();
    public RefusalCode code = RefusalCode.NONE;
    /** The known names, if a name in the query was unknown. */
    public String known = "";
    public String explanation;
    public int length;
    public boolean hasMore;
    private long epoch;
    private long queryHash;
    private long afterValue;
    private long afterKey;

    public static QueryResult of(final Engine engine, final FindRecordsBuilder find, final long position)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final DirectBuffer query = find.encoded(QUERY_ID);
        final long digest = engine.digest();
        final int length = engine.query(query, 0, find.length(), position, buffer);
        assertEquals(digest, engine.digest(), "a query changes nothing");
        return new QueryResult(new UnsafeBuffer(buffer, 0, length), position);
    }

    public QueryResult(final DirectBuffer message, final long position)
    {
        length = message.capacity();
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        final QueryRefusedDecoder refused = new QueryRefusedDecoder();
        switch (header.templateId())
        {
            case QueryRefusedDecoder.TEMPLATE_ID ->
            {
                code = refused.wrapAndApplyHeader(message, 0, header).code();
                known = refused.known();
            }
            case QueryExplainedDecoder.TEMPLATE_ID ->
                explanation = new QueryExplainedDecoder().wrapAndApplyHeader(message, 0, header).text();
            case RecordsFoundDecoder.TEMPLATE_ID ->
                read(new RecordsFoundDecoder().wrapAndApplyHeader(message, 0, header));
            default -> throw new AssertionError("template " + header.templateId());
        }
        refused.wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, QueryRefusedDecoder.BLOCK_LENGTH, 0);
        assertEquals(QUERY_ID, refused.queryId());
        assertTrue(refused.position() >= position);
    }

    /** Changes a query so that it returns the next page. */
    public FindRecordsBuilder next(final FindRecordsBuilder find)
    {
        return find.after(epoch, queryHash, afterValue, afterKey);
    }

    private void read(final RecordsFoundDecoder found)
    {
        epoch = found.epoch();
        queryHash = found.queryHash();
        afterValue = found.afterValue();
        afterKey = found.afterKey();
        hasMore = found.hasMore() == BooleanType.TRUE;
        final RecordsReader records = new RecordsReader().wrap(found);
        while (records.next())
        {
            final StringBuilder row = new StringBuilder(value(records, 0));
            for (int i = 1; i < records.columns(); i++)
            {
                row.append(' ').append(records.name(i)).append('=').append(value(records, i));
            }
            rows.add(row.toString());
        }
        assertEquals(found.limit(), length, "nothing follows the rows");
    }

    private static String value(final RecordsReader records, final int column)
    {
        return switch (records.kind(column))
        {
            case KEYWORD -> Keyword.text(records.number(column));
            case TEXT -> records.text(column);
            case TAGS -> IntStream.range(0, records.size(column))
                .mapToObj((i) -> Keyword.text(records.tag(column, i))).toList().toString();
            case ATTRIBUTES -> IntStream.range(0, records.size(column))
                .mapToObj((i) -> Keyword.text(records.attributeName(column, i)) + "=" +
                    (records.attributeKind(column, i) == AttributeKind.KEYWORD ?
                        Keyword.text(records.attributeValue(column, i)) : records.attributeValue(column, i)))
                .toList().toString();
            default -> String.valueOf(records.number(column));
        };
    }
}
