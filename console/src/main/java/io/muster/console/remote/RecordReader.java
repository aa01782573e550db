package io.muster.console.remote;

import io.muster.console.find.RecordFinder;
import io.muster.console.find.RecordQuery;
import io.muster.console.find.Replicas;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.ProcessKind;

/** Reads records from the masters of the local cluster, or through the admin API of another one. */
public final class RecordReader
{
    private final ServerOption server;

    public RecordReader(final ServerOption server)
    {
        this.server = server;
    }

    /**
     * Returns the first records that match.
     *
     * @param path  of the table in the admin API, such as {@code users}.
     * @param table of the masters, such as {@code users}.
     * @param order the field to sort by, or null.
     * @throws io.muster.node.error.CodedException OPTION_INVALID, QUERY_REFUSED, and those of the connection.
     */
    public RecordPage read(
        final String path, final String table, final String where, final String order, final int limit)
    {
        return server.isRemote() ? server.client().read(path, where, order, limit) :
            readLocal(table, where, order, limit);
    }

    private RecordPage readLocal(final String table, final String where, final String order, final int limit)
    {
        final RecordQuery query = new RecordQuery(table, where, order, false);
        final LocalCluster cluster = BackgroundCluster.find(server.data());
        final Replicas replicas = new Replicas(cluster, cluster.nodes(ProcessKind.MASTER));
        final RecordFinder finder = new RecordFinder(replicas).find(query, limit);
        return new RecordPage(
            finder.rows(), finder.hasMore(), finder.position(), replicas.respondingReplica().name());
    }
}
