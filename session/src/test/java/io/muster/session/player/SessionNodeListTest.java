package io.muster.session.player;

import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SessionNodesDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The list of session nodes for players. */
class SessionNodeListTest
{
    @Test
    void shouldLeaveOutNodesWithoutAPortForPlayers()
    {
        final SessionNodeList nodes = new SessionNodeList(1, new SessionPart(7_000, 7_001, "here", "wss://here/play"));
        nodes.put(2, new SessionPart(0, 0, "nowhere", ""));
        nodes.put(3, new SessionPart(0, 7_002, "there", ""));

        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[nodes.encodedLength()]);
        nodes.encode(buffer, 0);
        final SessionNodesDecoder message =
            new SessionNodesDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        final SessionNodesDecoder.NodesDecoder sent = message.nodes();
        assertEquals(2, sent.count());
        assertEquals(1, sent.next().nodeId());
        assertEquals("here", sent.host());
        assertEquals(3, sent.next().nodeId());
        assertEquals("there", sent.host());
        final SessionNodesDecoder.WebSocketUrlsDecoder urls = message.webSocketUrls();
        assertEquals(1, urls.count());
        assertEquals(1, urls.next().nodeId());
        assertEquals("wss://here/play", urls.url());
    }

    @Test
    void shouldListThisNodeFirstAgainAfterADrain()
    {
        final SessionNodeList nodes = new SessionNodeList(1, new SessionPart(1, 0, "here", ""));
        nodes.put(2, new SessionPart(1, 0, "there", ""));
        nodes.setDraining(1, true);
        assertEquals(2, firstOf(nodes));

        nodes.setDraining(1, false);
        assertEquals(1, firstOf(nodes));
    }

    private static int firstOf(final SessionNodeList nodes)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[nodes.encodedLength()]);
        nodes.encode(buffer, 0);
        return new SessionNodesDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())
            .nodes().next().nodeId();
    }

    /** A client rejects longer frames. */
    @Test
    void shouldLimitItsLength()
    {
        final SessionNodeList nodes = new SessionNodeList(1, new SessionPart(1, 1, "here", ""));
        for (int nodeId = 2; nodeId <= SessionNodeList.NODES_MAX; nodeId++)
        {
            nodes.put(nodeId, new SessionPart(1, 1, "h".repeat(200), "u".repeat(200)));
        }

        assertTrue(nodes.encodedLength() > SessionNodeList.LENGTH_MAX - 500);
        assertTrue(nodes.encodedLength() <= SessionNodeList.LENGTH_MAX);
    }
}
