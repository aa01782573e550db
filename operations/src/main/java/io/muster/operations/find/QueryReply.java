package io.muster.operations.find;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryExplainedDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The reply of a replica: a page of records, a query plan, or a refusal.
 *
 * @param position    the log position at which the reply is valid.
 * @param rows        one object per record, with its fields in display order.
 * @param explanation the query plan, or null.
 * @param refusal     the code of a refusal, or NONE.
 * @param known       the existing names, if a table or a field is unknown.
 */
public record QueryReply(
    long position,
    long epoch,
    long queryHash,
    long afterValue,
    long afterKey,
    boolean hasMore,
    List<ObjectNode> rows,
    String explanation,
    RefusalCode refusal,
    List<String> known)
{
    /** The state before the first reply. */
    public static final QueryReply NONE = new QueryReply(0, 0, 0, 0, 0, true, List.of(), null, RefusalCode.NONE,
        List.of());

    private static final Pattern SECOND_WORD = Pattern.compile("-([a-z])");

    /** Decodes a reply. */
    public static QueryReply of(final byte[] bytes)
    {
        final DirectBuffer buffer = new UnsafeBuffer(bytes);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        return switch (header.templateId())
        {
            case RecordsFoundDecoder.TEMPLATE_ID ->
                of(new RecordsFoundDecoder().wrapAndApplyHeader(buffer, 0, header));
            case QueryExplainedDecoder.TEMPLATE_ID ->
                of(new QueryExplainedDecoder().wrapAndApplyHeader(buffer, 0, header));
            case QueryRefusedDecoder.TEMPLATE_ID ->
                of(new QueryRefusedDecoder().wrapAndApplyHeader(buffer, 0, header));
            default -> throw new IllegalStateException("unexpected reply: message " + header.templateId());
        };
    }

    /**
     * Returns this reply, unless it is a refusal.
     *
     * @param query the refused query.
     * @throws CodedException QUERY_REFUSED, with the reason.
     */
    public QueryReply orThrow(final RecordQuery query)
    {
        if (refusal != RefusalCode.NONE)
        {
            throw new CodedException(ErrorCode.QUERY_REFUSED, refusal + ": " + sentence(refusal) +
                query.suggestion(refusal, known));
        }
        return this;
    }

    private static String sentence(final RefusalCode refusal)
    {
        return switch (refusal)
        {
            case TABLE_UNKNOWN -> "there is no such table";
            case GAME_TYPE_UNKNOWN -> "no game node has ever run this game";
            case FIELD_UNKNOWN -> "there is no such field, or it does not support this condition or order; attributes" +
                " and tags also need their game: type=arena";
            case KEYWORD_MALFORMED -> "the field cannot hold this value";
            case RANGE_IMPOSSIBLE -> "the lower bound of a range is above its upper bound";
            case TEXT_TOO_LONG -> "the text is longer than the field";
            case CONDITIONS_TOO_MANY -> "a query has at most 8 conditions";
            case CONTINUATION_EXPIRED -> "the definition of the fields has just changed; retry";
            case QUERY_TOO_DEAR -> "the query would read more than 100,000 records; add a condition, or omit the" +
                " order. --explain prints the query plan";
            default -> "the master rejected the query";
        };
    }

    private static QueryReply of(final QueryRefusedDecoder message)
    {
        final String known = message.known();
        return new QueryReply(message.position(), 0, 0, 0, 0, false, List.of(), null, message.code(),
            known.isEmpty() ? List.of() : List.of(known.split(" ")));
    }

    private static QueryReply of(final QueryExplainedDecoder message)
    {
        return new QueryReply(message.position(), 0, 0, 0, 0, false, List.of(), message.text(),
            RefusalCode.NONE, List.of());
    }

    private static QueryReply of(final RecordsFoundDecoder message)
    {
        final RecordsReader records = new RecordsReader().wrap(message);
        final List<ObjectNode> rows = new ArrayList<>();
        while (records.next())
        {
            final ObjectNode row = JSON.createObjectNode();
            for (int column = 0; column < records.columns(); column++)
            {
                row.set(jsonName(records.name(column)), value(records, column));
            }
            rows.add(row);
        }
        return new QueryReply(message.position(), message.epoch(), message.queryHash(), message.afterValue(),
            message.afterKey(), message.hasMore() == BooleanType.TRUE, rows, null, RefusalCode.NONE, List.of());
    }

    /** Converts a field's name for JSON: {@code seats-free} becomes {@code seatsFree}. */
    private static String jsonName(final String name)
    {
        return SECOND_WORD.matcher(name).replaceAll((match) -> match.group(1).toUpperCase(Locale.ROOT));
    }

    private static JsonNode value(final RecordsReader records, final int column)
    {
        return switch (records.kind(column))
        {
            case KEYWORD -> TextNode.valueOf(Keyword.text(records.number(column)));
            case FLAG -> BooleanNode.valueOf(records.number(column) != 0);
            case TEXT -> TextNode.valueOf(records.text(column));
            case ATTRIBUTES -> attributes(records, column);
            case TAGS -> tags(records, column);
            default -> LongNode.valueOf(records.number(column));
        };
    }

    private static ObjectNode attributes(final RecordsReader records, final int column)
    {
        final ObjectNode attributes = JSON.createObjectNode();
        for (int i = 0; i < records.size(column); i++)
        {
            final String name = Keyword.text(records.attributeName(column, i));
            final long value = records.attributeValue(column, i);
            attributes.set(name, records.attributeKind(column, i) == AttributeKind.KEYWORD ?
                TextNode.valueOf(Keyword.text(value)) : LongNode.valueOf(value));
        }
        return attributes;
    }

    private static ArrayNode tags(final RecordsReader records, final int column)
    {
        final ArrayNode tags = JSON.createArrayNode();
        for (int i = 0; i < records.size(column); i++)
        {
            tags.add(Keyword.text(records.tag(column, i)));
        }
        return tags;
    }
}
