package io.muster.session.player;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SessionNodesEncoder;
import io.muster.codecs.SessionNodesEncoder.NodesEncoder;
import io.muster.codecs.SessionNodesEncoder.RegionsEncoder;
import io.muster.codecs.SessionNodesEncoder.WebSocketUrlsEncoder;
import io.muster.node.link.NodeRegistration.SessionPart;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The session nodes that are up, in the message that players receive when they check in. This node comes first. Owned
 * by the session agent's thread; allocates only when a node is added.
 */
public final class SessionNodeList
{
    /** Maximum number of nodes in the list. Further nodes are left out until another one is removed. */
    public static final int NODES_MAX = 128;

    /** Maximum length of the message, for the same reason: clients reject frames of more than 32 KiB. */
    static final int LENGTH_MAX = 24 * 1024;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionNodesEncoder message = new SessionNodesEncoder();
    private final List<NodeAddress> nodes = new ArrayList<>();
    /** Nodes that are up, but take no new players. */
    private final List<NodeAddress> hidden = new ArrayList<>();
    private final int ownNodeId;
    private int additions;
    private byte[] ownRegion = {};

    private static final class NodeAddress
    {
        private final int nodeId;
        private final int tcpPort;
        private final int webSocketPort;
        private final byte[] host;
        private final byte[] webSocketUrl;
        private byte[] region = {};
        private boolean isDraining;
        private boolean isSuspended;

        NodeAddress(final int nodeId, final SessionPart address)
        {
            this.nodeId = nodeId;
            tcpPort = address.tcpPort();
            webSocketPort = address.webSocketPort();
            host = address.playerHost().getBytes(StandardCharsets.UTF_8);
            webSocketUrl = address.webSocketUrl().getBytes(StandardCharsets.UTF_8);
        }

        /** Behind a load balancer, all nodes have its URL, or its host and ports. */
        private boolean isSame(final NodeAddress other)
        {
            return webSocketUrl.length > 0 ? Arrays.equals(webSocketUrl, other.webSocketUrl) :
                Arrays.equals(host, other.host) && tcpPort == other.tcpPort && webSocketPort == other.webSocketPort;
        }

        private int encodedLength()
        {
            final int length = NodesEncoder.sbeBlockLength() + NodesEncoder.hostHeaderLength() + host.length +
                (region.length == 0 ? 0 : RegionsEncoder.sbeBlockLength() + RegionsEncoder.regionHeaderLength()) +
                region.length;
            return webSocketUrl.length == 0 ? length : length +
                WebSocketUrlsEncoder.sbeBlockLength() + WebSocketUrlsEncoder.urlHeaderLength() + webSocketUrl.length;
        }
    }

    /** Creates a list with this node. */
    public SessionNodeList(final int ownNodeId, final SessionPart address)
    {
        this.ownNodeId = ownNodeId;
        put(ownNodeId, address);
    }

    /** Returns the id of this node. */
    public int ownNodeId()
    {
        return ownNodeId;
    }

    /** Returns how often another node has entered the list. */
    public int additions()
    {
        return additions;
    }

    /** Adds or updates a session node. Nodes without a port for players are left out. */
    public void put(final int nodeId, final SessionPart address)
    {
        remove(nodeId);
        if (address.tcpPort() != 0 || address.webSocketPort() != 0)
        {
            add(new NodeAddress(nodeId, address));
        }
    }

    private void add(final NodeAddress node)
    {
        if (nodes.size() < NODES_MAX && encodedLength() + node.encodedLength() <= LENGTH_MAX)
        {
            nodes.add(node.nodeId == ownNodeId ? 0 : nodes.size(), node);
            additions += node.nodeId == ownNodeId ? 0 : 1;
        }
    }

    /** Removes a node; ignores unknown ones. */
    public void remove(final int nodeId)
    {
        nodes.removeIf((node) -> node.nodeId == nodeId);
        hidden.removeIf((node) -> node.nodeId == nodeId);
    }

    /** Hides a node from players while it is drained, or shows it again; ignores unknown ones. */
    public void setDraining(final int nodeId, final boolean isDraining)
    {
        change(nodeId, (node) -> node.isDraining = isDraining);
    }

    /** Hides a node from players while its region is cut off, or shows it again; ignores unknown ones. */
    public void setSuspended(final int nodeId, final boolean isSuspended)
    {
        change(nodeId, (node) -> node.isSuspended = isSuspended);
    }

    /** Sets the region of a node; ignores unknown ones. */
    public void setRegion(final int nodeId, final String region)
    {
        change(nodeId, (node) -> node.region = region.getBytes(StandardCharsets.UTF_8));
        ownRegion = nodeId == ownNodeId ? region.getBytes(StandardCharsets.UTF_8) : ownRegion;
    }

    private void change(final int nodeId, final Consumer<NodeAddress> change)
    {
        final NodeAddress shown = find(nodes, nodeId);
        final NodeAddress node = shown == null ? find(hidden, nodeId) : shown;
        if (node == null)
        {
            return;
        }
        final byte[] regionBefore = node.region;
        change.accept(node);
        final boolean isHidden = node.isDraining || node.isSuspended;
        if (isHidden != (shown == null) || node.region != regionBefore)
        {
            remove(nodeId);
            if (isHidden)
            {
                hidden.add(node);
            }
            else
            {
                add(node);
            }
        }
    }

    private static NodeAddress find(final List<NodeAddress> list, final int nodeId)
    {
        for (int i = 0; i < list.size(); i++)
        {
            if (list.get(i).nodeId == nodeId)
            {
                return list.get(i);
            }
        }
        return null;
    }

    /** True if a node takes players, and has the region of this node. Both may have none. */
    public boolean isInOwnRegion(final int nodeId)
    {
        final NodeAddress node = find(nodes, nodeId);
        return node != null && Arrays.equals(node.region, ownRegion);
    }

    /** True if a node takes players, at another address than this node. */
    public boolean hasOtherAddress(final int nodeId)
    {
        for (int i = 1; i < nodes.size() && nodes.get(0).nodeId == ownNodeId; i++)
        {
            if (nodes.get(i).nodeId == nodeId)
            {
                return !nodes.get(i).isSame(nodes.get(0));
            }
        }
        return false;
    }

    /** Returns the length of {@code SessionNodes}, header included. */
    int encodedLength()
    {
        int length = MessageHeaderEncoder.ENCODED_LENGTH + SessionNodesEncoder.BLOCK_LENGTH +
            NodesEncoder.sbeHeaderSize() + WebSocketUrlsEncoder.sbeHeaderSize() + RegionsEncoder.sbeHeaderSize();
        for (int i = 0; i < nodes.size(); i++)
        {
            length += nodes.get(i).encodedLength();
        }
        return length;
    }

    /** Encodes {@code SessionNodes}. */
    void encode(final MutableDirectBuffer buffer, final int offset)
    {
        final NodesEncoder group =
            message.wrapAndApplyHeader(buffer, offset, header).senderNodeId(ownNodeId).nodesCount(nodes.size());
        for (int i = 0; i < nodes.size(); i++)
        {
            final NodeAddress node = nodes.get(i);
            group.next()
                .nodeId(node.nodeId)
                .tcpPort(node.tcpPort)
                .webSocketPort(node.webSocketPort)
                .putHost(node.host, 0, node.host.length);
        }
        encodeUrls();
        encodeRegions();
    }

    private void encodeUrls()
    {
        int count = 0;
        for (int i = 0; i < nodes.size(); i++)
        {
            count += nodes.get(i).webSocketUrl.length == 0 ? 0 : 1;
        }
        final WebSocketUrlsEncoder group = message.webSocketUrlsCount(count);
        for (int i = 0; i < nodes.size(); i++)
        {
            final NodeAddress node = nodes.get(i);
            if (node.webSocketUrl.length != 0)
            {
                group.next().nodeId(node.nodeId).putUrl(node.webSocketUrl, 0, node.webSocketUrl.length);
            }
        }
    }

    private void encodeRegions()
    {
        final RegionsEncoder group = message.regionsCount(nodes.size());
        for (int i = 0; i < nodes.size(); i++)
        {
            final NodeAddress node = nodes.get(i);
            if (node.region.length != 0)
            {
                group.next().nodeId(node.nodeId).putRegion(node.region, 0, node.region.length);
            }
        }
        group.resetCountToIndex();
    }
}
