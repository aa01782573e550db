package io.muster.node.link;

import org.agrona.DirectBuffer;

/** Receives the results of queries. Called on the agent's thread, in {@link QueryClient#poll}; may send queries. */
public interface QueryListener
{
    /**
     * The result of a query, or its refusal. Called once for each query.
     *
     * @param offset of the message header. The buffer is valid during the call only.
     */
    void onQueryResult(int templateId, DirectBuffer buffer, int offset, int length);

    /** The query timed out. */
    void onQueryTimeout(long queryId);
}
