package io.muster.server;

import io.muster.node.Await;
import io.muster.node.process.Node;
import org.agrona.ErrorHandler;

/** A node of a server, which starts on a thread of its own so that all nodes start at the same time. */
final class StartingNode implements AutoCloseable
{
    /** A new master may wait for its peers without end. The process exits without closing such a node. */
    private static final long START_WAIT_MS = 10_000;

    private final Node node;
    private final Thread thread;

    private volatile boolean hasStarted;

    /** @param threads the group of the starting thread, and so of all threads that the node starts. */
    StartingNode(final Node node, final ThreadGroup threads, final ErrorHandler onFailure)
    {
        this.node = node;
        thread = new Thread(threads, () -> start(onFailure), "start-" + node.getClass().getSimpleName());
        thread.setDaemon(false);
        thread.start();
    }

    private void start(final ErrorHandler onFailure)
    {
        try
        {
            node.start(onFailure);
            hasStarted = true;
        }
        catch (final Throwable ex)
        {
            onFailure.onError(ex);
        }
    }

    Node node()
    {
        return node;
    }

    boolean hasStarted()
    {
        return hasStarted;
    }

    @Override
    public void close()
    {
        if (Await.within(START_WAIT_MS, () -> !thread.isAlive()))
        {
            node.close();
        }
    }
}
