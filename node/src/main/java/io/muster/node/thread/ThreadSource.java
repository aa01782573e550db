package io.muster.node.thread;

import io.muster.node.NodeResources;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.play.LocalPeers;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.ErrorHandler;

/** The source of a node's media driver and threads: its own, or those that the nodes of a process share. */
public interface ThreadSource
{
    /** Launches a media driver for the node alone. */
    ThreadSource OWN = (node, counters, resources, onFailure) ->
    {
        final PeerAuthentication authentication = resources.add(
            new PeerAuthentication(node, counters, (warning) -> System.err.println("muster: " + warning)));
        final NodeThreads threads = resources.add(NodeThreads.launch(node, authentication, onFailure));
        resources.add(AeronLauncher.watchDriver(node.aeronDir, onFailure));
        return threads;
    };

    /**
     * Returns the threads for a node that starts.
     *
     * @param resources receives what must be closed with the node.
     */
    NodeThreads open(NodeSettings node, Counters counters, NodeResources resources, ErrorHandler onFailure);

    /** Returns the nodes that share these threads. */
    default LocalPeers localPeers()
    {
        return new LocalPeers();
    }
}
