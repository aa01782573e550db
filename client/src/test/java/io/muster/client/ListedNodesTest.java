package io.muster.client;

import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.SessionNodesEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ListedNodesTest
{
    @Test
    void shouldPreferAListedUrlAndLeaveOutANodeWithoutWebSocket()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final SessionNodesEncoder encoder = new SessionNodesEncoder().wrap(buffer, 0);
        encoder.nodesCount(3)
            .next().nodeId(1).tcpPort(7_000).webSocketPort(7_001).host("fd00::4")
            .next().nodeId(2).tcpPort(7_000).webSocketPort(7_001).host("10.0.0.2")
            .next().nodeId(3).tcpPort(7_000).webSocketPort(0).host("10.0.0.3");
        encoder.webSocketUrlsCount(1).next().nodeId(2).url("wss://example.com/2");

        final List<SessionNode> nodes = ListedNodes.read(
            new SessionNodesDecoder().wrap(buffer, 0, encoder.sbeBlockLength(), encoder.sbeSchemaVersion()),
            SessionNode.of("ws://example.com"));

        assertEquals(List.of(
            new SessionNode(1, "fd00::4", 7_001, URI.create("ws://[fd00::4]:7001")),
            new SessionNode(2, "example.com", 443, URI.create("wss://example.com/2"))), nodes);
    }
}
