package io.muster.failover.simulation.node;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.node.link.QueryListener;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The queries of a {@link SimulatedWorldNode}. Each goes to one replica, and times out if that one does not reply. */
final class SimulatedQueryPort
{
    private static final long ANSWER_NS = 600_000_000L;

    private final Map<Long, Long> deadlinesNs = new LinkedHashMap<>();
    private final SimulatedNode node;
    private final QueryListener listener;

    SimulatedQueryPort(final SimulatedNode node, final QueryListener listener)
    {
        this.node = node;
        this.listener = listener;
    }

    boolean send(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
    {
        deadlinesNs.put(queryId, nowNs + ANSWER_NS);
        final DirectBuffer query = SimulatedNode.copyOf(buffer, 0, length);
        final SimulatedCluster cluster = node.context().cluster();
        final SimulatedMember member = cluster.members().get(node.random().below(SimulatedCluster.MEMBERS));
        cluster.network().sendDatagram(node.address(), member, () -> member.onQuery(query, length));
        return true;
    }

    /** Passes on a result. A late one is dropped, and so is a refusal after which {@code QueryClient} retries. */
    void onAnswer(final DirectBuffer result, final int length)
    {
        final int templateId = FrameSchema.templateId(result, 0);
        final long queryId = result.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final boolean isBehind = templateId == QueryRefusedDecoder.TEMPLATE_ID && RefusalCode.POSITION_NOT_REACHED ==
            new QueryRefusedDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).code();
        if (!isBehind && deadlinesNs.remove(queryId) != null)
        {
            listener.onQueryResult(templateId, result, 0, length);
        }
    }

    int poll(final long nowNs)
    {
        int timedOut = 0;
        for (final Iterator<Map.Entry<Long, Long>> all = deadlinesNs.entrySet().iterator(); all.hasNext(); timedOut++)
        {
            final Map.Entry<Long, Long> oldest = all.next();
            if (nowNs - oldest.getValue() < 0)
            {
                break;
            }
            all.remove();
            listener.onQueryTimeout(oldest.getKey());
        }
        return timedOut;
    }
}
