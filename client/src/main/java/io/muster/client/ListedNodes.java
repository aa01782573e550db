package io.muster.client;

import io.muster.codecs.SessionNodesDecoder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the addresses in a list of session nodes. A node without a usable address is left out. */
final class ListedNodes
{
    private ListedNodes()
    {
    }

    /** Returns the addresses for the transport by which the client has reached the sender of the list. */
    static List<SessionNode> read(final SessionNodesDecoder message, final SessionNode sender)
    {
        return sender.url() == null ? overTcp(message) : overWebSocket(message, sender.url().getScheme());
    }

    /** Returns the region of each node that has one. */
    static Map<Integer, String> regions(final SessionNodesDecoder message)
    {
        message.sbeRewind().nodes().forEach(SessionNodesDecoder.NodesDecoder::sbeSkip);
        message.webSocketUrls().forEach(SessionNodesDecoder.WebSocketUrlsDecoder::sbeSkip);
        final Map<Integer, String> regions = new LinkedHashMap<>();
        message.regions().forEach((node) -> regions.put(node.nodeId(), node.region()));
        regions.values().removeIf(String::isEmpty);
        return regions;
    }

    private static List<SessionNode> overTcp(final SessionNodesDecoder message)
    {
        final List<SessionNode> nodes = new ArrayList<>();
        for (final SessionNodesDecoder.NodesDecoder node : message.nodes())
        {
            final int tcpPort = node.tcpPort();
            final SessionNode next = new SessionNode(node.nodeId(), node.host(), tcpPort);
            if (SessionNode.isPort(tcpPort))
            {
                nodes.add(next);
            }
        }
        return nodes;
    }

    private static List<SessionNode> overWebSocket(final SessionNodesDecoder message, final String scheme)
    {
        final Map<Integer, String> urls = new LinkedHashMap<>();
        for (final SessionNodesDecoder.NodesDecoder node : message.nodes())
        {
            final int nodeId = node.nodeId();
            final int port = node.webSocketPort();
            final String host = node.host();
            urls.put(nodeId, scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        }
        message.webSocketUrls().forEach((node) -> urls.replace(node.nodeId(), node.url()));
        final List<SessionNode> nodes = new ArrayList<>();
        urls.forEach((nodeId, url) ->
        {
            try
            {
                nodes.add(SessionNode.ofUrl(nodeId, url));
            }
            catch (final IllegalArgumentException ignored)
            {
                // A node without WebSocket has the port 0.
            }
        });
        return nodes;
    }
}
