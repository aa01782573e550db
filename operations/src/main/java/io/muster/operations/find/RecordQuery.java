package io.muster.operations.find;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRecordsEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SpellingSuggestion;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Encodes a query for a replica, one message per page. */
public final class RecordQuery
{
    private static final int PAGE_MAX = 100;

    private final String table;
    private final QueryConditions where;
    private final String order;
    private final long orderBy;
    private final boolean isExplained;
    private long queryId;
    private QueryReply last = QueryReply.NONE;

    /**
     * Creates a query, which starts with the first page.
     *
     * @param table a table of the master, such as users.
     * @param terms conditions in the format of {@link QueryConditions}.
     * @param order the field to sort by, or null.
     * @throws CodedException OPTION_INVALID, with the invalid term.
     */
    public RecordQuery(final String table, final String terms, final String order, final boolean isExplained)
    {
        if (!Keyword.isKeyword(table))
        {
            throw new CodedException(ErrorCode.OPTION_INVALID, "'" + table + "' is not a table, such as users");
        }
        this.table = table;
        this.order = order;
        this.isExplained = isExplained;
        where = new QueryConditions(terms);
        orderBy = order == null ? Keyword.NONE : QueryConditions.field(order);
    }

    /** Continues after a page, at its log position or a later one. */
    public void continueAfter(final QueryReply reply)
    {
        last = reply;
    }

    /**
     * Returns a suggestion for an unknown name, as the end of a sentence.
     *
     * @param known the existing tables if the table is unknown, or else its fields; empty if no name is unknown.
     */
    String suggestion(final RefusalCode refusal, final List<String> known)
    {
        if (known.isEmpty())
        {
            return "";
        }
        final Stream<String> used = refusal == RefusalCode.TABLE_UNKNOWN ? Stream.of(table) : Stream.concat(
            where.conditions.stream().map((condition) -> Keyword.text(condition.field())), Stream.ofNullable(order));
        final String suggestion = used.filter((name) -> !known.contains(name)).map((name) ->
            SpellingSuggestion.find(name, known))
            .filter(Objects::nonNull).findFirst().map((name) -> "; did you mean " + name + "?").orElse(".");
        return suggestion + " There are " + String.join(", ", known);
    }

    /** Encodes the next message. */
    public byte[] encode(final int recordsMax)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final FindRecordsEncoder message = new FindRecordsEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .queryId(++queryId)
            .position(last.position())
            .table(Keyword.of(table))
            .orderBy(orderBy)
            .epoch(last.epoch())
            .queryHash(last.queryHash())
            .afterValue(last.afterValue())
            .afterKey(last.afterKey())
            .nodeId(0)
            .putGameType(where.gameType.isEmpty() ?
                new byte[GameTypes.LENGTH] : GameTypes.bytesOf(where.gameType), 0)
            .recordsMax((short)Math.min(recordsMax, PAGE_MAX))
            .isExplained(isExplained ? BooleanType.TRUE : BooleanType.FALSE);
        final FindRecordsEncoder.ConditionsEncoder conditions = message.conditionsCount(where.conditions.size());
        for (final QueryConditions.Condition condition : where.conditions)
        {
            conditions.next().field(condition.field()).low(condition.low()).high(condition.high())
                .test(condition.test());
        }
        message.columnsCount(0);
        message.text(where.text);
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }
}
