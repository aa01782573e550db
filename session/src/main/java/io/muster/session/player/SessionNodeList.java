package io.muster.session.player;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SessionNodesEncoder;
import io.muster.codecs.SessionNodesEncoder.NodesEncoder;
import io.muster.codecs.SessionNodesEncoder.WebSocketUrlsEncoder;
import io.muster.node.link.NodeRegistration.SessionPart;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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
    private final List<NodeAddress> draining = new ArrayList<>();
    private final int ownNodeId;
    private int additions;

    private record NodeAddress(int nodeId, int tcpPort, int webSocketPort, byte[] host, byte[] webSocketUrl)
    {
        /** Behind a load balancer, all nodes have its URL, or its host and ports. */
        private boolean isSame(final NodeAddress other)
        {
            return webSocketUrl.length > 0 ? Arrays.equals(webSocketUrl, other.webSocketUrl) :
                Arrays.equals(host, other.host) && tcpPort == other.tcpPort && webSocketPort == other.webSocketPort;
        }

        private int encodedLength()
        {
            final int length = NodesEncoder.sbeBlockLength() + NodesEncoder.hostHeaderLength() + host.length;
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
        final NodeAddress node = new NodeAddress(nodeId, address.tcpPort(), address.webSocketPort(),
            address.playerHost().getBytes(StandardCharsets.UTF_8),
            address.webSocketUrl().getBytes(StandardCharsets.UTF_8));
        if (address.tcpPort() != 0 || address.webSocketPort() != 0)
        {
            add(node);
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
        draining.removeIf((node) -> node.nodeId == nodeId);
    }

    /** Hides a node from players while it is drained, or shows it again; ignores unknown ones. */
    public void setDraining(final int nodeId, final boolean isDraining)
    {
        final List<NodeAddress> from = isDraining ? nodes : draining;
        for (int i = from.size() - 1; i >= 0; i--)
        {
            if (from.get(i).nodeId == nodeId)
            {
                final NodeAddress node = from.remove(i);
                if (isDraining)
                {
                    draining.add(node);
                }
                else
                {
                    add(node);
                }
            }
        }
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
            NodesEncoder.sbeHeaderSize() + WebSocketUrlsEncoder.sbeHeaderSize() + SessionNodesEncoder.RegionsEncoder.sbeHeaderSize();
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
        message.regionsCount(0);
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
}
