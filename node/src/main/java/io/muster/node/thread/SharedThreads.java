package io.muster.node.thread;

import io.muster.node.NodeResources;
import io.muster.node.play.LocalPeers;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.ErrorHandler;

/**
 * The one media driver of the nodes of a process, and the thread of their agents. The first node that starts launches
 * it. A master keeps a driver of its own, so that the load of play delays no election.
 */
public final class SharedThreads implements ThreadSource, AutoCloseable
{
    /** The counters of refused peers, which concern the whole process. */
    public final Counters counters = new Counters();

    private final NodeResources resources = new NodeResources();
    private final LocalPeers localPeers = new LocalPeers();

    private final boolean hasOwnPage;

    private NodeThreads threads;

    /** @param hasOwnPage true if the process shows {@link #counters}; otherwise the first node counts refused peers. */
    public SharedThreads(final boolean hasOwnPage)
    {
        this.hasOwnPage = hasOwnPage;
    }

    @Override
    public synchronized NodeThreads open(
        final NodeSettings node, final Counters ofNode, final NodeResources nodeResources, final ErrorHandler onFailure)
    {
        if (threads == null)
        {
            threads = ThreadSource.OWN.open(node, hasOwnPage ? counters : ofNode, resources, onFailure);
        }
        return threads;
    }

    @Override
    public LocalPeers localPeers()
    {
        return localPeers;
    }

    @Override
    public synchronized void close()
    {
        resources.close();
    }
}
