package io.muster.operations.find;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads the result of a query page after page until there are enough records. */
public final class RecordFinder
{
    private final UnaryOperator<byte[]> replica;
    private final List<ObjectNode> rows = new ArrayList<>();
    private QueryReply last = QueryReply.NONE;

    /** @param replica returns the encoded reply to an encoded query, as {@link Replicas} does. */
    public RecordFinder(final UnaryOperator<byte[]> replica)
    {
        this.replica = replica;
    }

    /**
     * Runs a query and collects the records.
     *
     * @throws CodedException QUERY_REFUSED, with the reason, or an exception of the replica.
     */
    public RecordFinder find(final RecordQuery query, final int rowsMax)
    {
        while (rows.size() < rowsMax && last.hasMore())
        {
            last = QueryReply.of(replica.apply(query.encode(rowsMax - rows.size()))).orThrow(query);
            rows.addAll(last.rows());
            query.continueAfter(last);
        }
        return this;
    }

    /** Returns the records in the requested order. */
    public List<ObjectNode> rows()
    {
        return rows;
    }

    /** Returns the query plan if it was requested, or null. */
    public String explanation()
    {
        return last.explanation();
    }

    /** True if there may be more records. */
    public boolean hasMore()
    {
        return last.hasMore();
    }

    /** Returns the last page, after which another query can continue. */
    public QueryReply last()
    {
        return last;
    }

    /** Returns the log position at which the last page is valid. */
    public long position()
    {
        return last.position();
    }
}
