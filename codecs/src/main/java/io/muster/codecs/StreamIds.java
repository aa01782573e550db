package io.muster.codecs;

/**
 * Aeron stream ids of the channels between processes. Aeron Cluster has its own: 101 for ingress, 102 for egress, 108
 * for consensus and so on.
 */
public final class StreamIds
{
    /** Master to node: event batches, on the node's event endpoint. */
    public static final int EVENTS = 1001;

    /** Replica to node: query results, on the node's event endpoint. */
    public static final int QUERY_RESULTS = 1002;

    /** Node to any replica: queries, on the replica's query endpoint. */
    public static final int QUERIES = 1003;

    /** Replica to replica: applied positions and digests, on the replica's witness endpoint. */
    public static final int WITNESS = 1004;

    /** Session node to game node and back, on the play endpoint of the receiver. */
    public static final int PLAY = 1005;

    private StreamIds()
    {
    }
}
