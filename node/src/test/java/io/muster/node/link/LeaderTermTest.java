package io.muster.node.link;

import io.muster.codecs.LeaderTermEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LeaderTermTest
{
    private final LinkCounters counters = new LinkCounters(new Counters());
    private final LinkProtocol link = new LinkProtocol(
        RecordingNode.settings("link.window", "16k"),
        RecordingNode.registration("localhost:1"),
        new RecordingNode(),
        counters,
        1);
    private long nowNs = Long.MAX_VALUE;

    private void receiveTerm(final int nodeId, final long leadershipTermId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final LeaderTermEncoder term = new LeaderTermEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(leadershipTermId)
            .nodeId(nodeId);
        link.onEventBatch(nowNs, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + term.encodedLength());
        assertEquals(0, counters.batchesMalformed.get());
    }

    @Test
    void shouldReplaceTheSessionWhenOnlyTheLeaderReportsItsTerm()
    {
        assertFalse(link.isSessionStale(nowNs, 0));

        receiveTerm(RecordingNode.NODE_ID, 5);
        assertFalse(link.isSessionStale(nowNs, 4), "the cluster has some time to report the leader too");

        nowNs += TimeUnit.MILLISECONDS.toNanos(200);
        assertTrue(link.isSessionStale(nowNs, 4));
        assertFalse(link.isSessionStale(nowNs, 5));
    }

    @Test
    void shouldIgnoreAnOlderTermAndThatOfAnotherNode()
    {
        receiveTerm(RecordingNode.NODE_ID, 5);
        receiveTerm(RecordingNode.NODE_ID, 4);
        receiveTerm(RecordingNode.NODE_ID + 1, 6);

        assertEquals(5, link.leadershipTermId());
    }
}
