package io.muster.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The known session nodes: those of the last check-in, then the initial ones. */
final class KnownNodes
{
    private final List<SessionNode> wellKnown;
    private final long validNs;
    private List<SessionNode> all;
    private long updatedNs;
    private boolean isUpdated;

    KnownNodes(final List<SessionNode> wellKnown, final long validNs)
    {
        this.wellKnown = List.copyOf(wellKnown);
        this.validNs = validNs;
        all = this.wellKnown;
    }

    /** Replaces the list. An empty one is ignored, since the node that sent it must be up. */
    void update(final List<SessionNode> received, final long nowNs)
    {
        if (received.isEmpty())
        {
            return;
        }
        final List<SessionNode> merged = new ArrayList<>(received);
        for (final SessionNode node : wellKnown)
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
    boolean isUpdated()
    {
        return isUpdated;
    }

    boolean isStale(final long nowNs)
    {
        return !isUpdated || nowNs - updatedNs >= validNs;
    }

    SessionNode random(final Random random)
    {
        return all.get(random.nextInt(all.size()));
    }

    /**
     * Returns the node to be tried after a failed one: a random other one, so that the players of a node that has
     * stopped spread over all others. If there is no other one, returns the first of the list.
     */
    SessionNode other(final SessionNode failed, final Random random)
    {
        final List<SessionNode> others = all.stream().filter((it) -> !isSame(it, failed)).toList();
        return others.isEmpty() ? all.get(0) : others.get(random.nextInt(others.size()));
    }

    /** Returns the node with an id, or null. The initial nodes have none. */
    SessionNode byId(final int nodeId)
    {
        return all.stream().filter((it) -> it.nodeId() == nodeId && nodeId != 0).findFirst().orElse(null);
    }

    List<SessionNode> all()
    {
        return all;
    }

    /** True if two nodes have the same address. */
    static boolean isSame(final SessionNode one, final SessionNode other)
    {
        return one.host().equals(other.host()) && one.tcpPort() == other.tcpPort() && path(one).equals(path(other));
    }

    /** Nodes behind one load balancer may differ only in the path or the query of their URLs. */
    private static String path(final SessionNode node)
    {
        return node.url() == null ? "" : node.url().toString().replaceFirst("wss?://[^/?]*/?", "");
    }
}
