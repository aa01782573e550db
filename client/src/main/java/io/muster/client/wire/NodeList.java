package io.muster.client.wire;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The known session nodes: those of the last check-in, then the initial ones. */
public class NodeList<N extends NodeList.Address>
{
    private final List<N> wellKnown;
    private final long validNs;
    private List<N> all;
    private long updatedNs;
    private boolean isUpdated;

    /** The parts of a session node by which the list tells nodes apart. */
    public interface Address
    {
        int nodeId();

        String host();

        int tcpPort();

        URI url();
    }

    public NodeList(final List<N> wellKnown, final long validNs)
    {
        this.wellKnown = List.copyOf(wellKnown);
        this.validNs = validNs;
        all = this.wellKnown;
    }

    /** Replaces the list. An empty one is ignored, since the node that sent it must be up. */
    public void update(final List<N> received, final long nowNs)
    {
        if (received.isEmpty())
        {
            return;
        }
        final List<N> merged = new ArrayList<>(received);
        for (final N node : wellKnown)
        {
            if (received.stream().noneMatch((it) -> isSame(it, node)))
            {
                merged.add(node);
            }
        }
        all = List.copyOf(merged);
        updatedNs = nowNs;
        isUpdated = true;
    }

    /** True if a node has replied to a check-in. */
    public boolean isUpdated()
    {
        return isUpdated;
    }

    public boolean isStale(final long nowNs)
    {
        return !isUpdated || nowNs - updatedNs >= validNs;
    }

    public N random(final Random random)
    {
        return all.get(random.nextInt(all.size()));
    }

    /**
     * Returns the node to be tried after a failed one: a random other one, so that the players of a node that has
     * stopped spread over all others. If there is no other one, returns the first of the list.
     */
    public N other(final N failed, final Random random)
    {
        final List<N> others = all.stream().filter((it) -> !isSame(it, failed)).toList();
        return others.isEmpty() ? all.get(0) : others.get(random.nextInt(others.size()));
    }

    /** Returns the node with an id, or null. The initial nodes have none. */
    public N byId(final int nodeId)
    {
        return all.stream().filter((it) -> it.nodeId() == nodeId && nodeId != 0).findFirst().orElse(null);
    }

    public List<N> all()
    {
        return all;
    }

    /** True if two nodes have the same address. */
    public static boolean isSame(final Address one, final Address other)
    {
        return one.host().equals(other.host()) && one.tcpPort() == other.tcpPort() && path(one).equals(path(other));
    }

    /** Nodes behind one load balancer may differ only in the path or the query of their URLs. */
    private static String path(final Address node)
    {
        return node.url() == null ? "" : node.url().toString().replaceFirst("wss?://[^/?]*/?", "");
    }
}
