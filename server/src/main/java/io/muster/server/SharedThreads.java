package io.muster.server;

import io.muster.node.NodeResources;
import io.muster.node.NodeSettings;
import io.muster.node.status.Counters;
import io.muster.node.thread.NodeThreads;
import io.muster.node.thread.ThreadSource;
import org.agrona.ErrorHandler;

/**
 * The one media driver of the session, game, match and world node, and the thread of their agents. The first node that
 * starts launches it. The master keeps a driver of its own, so that the load of play delays no election.
 */
final class SharedThreads implements ThreadSource, AutoCloseable
{
    /** The counters of refused peers, which concern the whole server. */
    final Counters counters = new Counters();

    private final NodeResources resources = new NodeResources();

    private NodeThreads threads;

    @Override
    public synchronized NodeThreads open(
        final NodeSettings node, final Counters ofNode, final NodeResources nodeResources, final ErrorHandler onFailure)
    {
        if (threads == null)
        {
            threads = ThreadSource.OWN.open(node, counters, resources, onFailure);
        }
        return threads;
    }

    @Override
    public synchronized void close()
    {
        resources.close();
    }
}
