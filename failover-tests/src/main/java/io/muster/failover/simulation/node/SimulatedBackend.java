package io.muster.failover.simulation.node;

import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.node.link.LinkProtocol;
import io.muster.session.backend.Backend;
import io.muster.session.backend.BackendListener;
import io.muster.session.backend.ForwardingListener;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The backend of a {@link SimulatedSessionNode}: the real link, and queries and packets over the simulated network. */
final class SimulatedBackend implements Backend
{
    private static final long ANSWER_NS = 600_000_000L;
    private static final int QUERIES_MAX = 256;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FindUserDecoder findUser = new FindUserDecoder();
    private final QueryRefusedDecoder resultHeader = new QueryRefusedDecoder();
    private final IntHashSet gameNodes = new IntHashSet();
    private final Map<Long, UserQuery> queries = new LinkedHashMap<>();
    private final SimulatedSessionNode node;
    private final ForwardingListener listener = new ForwardingListener();
    private final LinkProtocol link;

    /** A pending query. @param userId 0 unless the query is about a user. */
    private record UserQuery(long userId, long position, long deadlineNs)
    {
    }

    SimulatedBackend(final SimulatedSessionNode node)
    {
        this.node = node;
        link = node.connect(listener);
    }

    @Override
    public int poll(final long nowNs, final BackendListener newListener)
    {
        listener.forwardTo(newListener);
        final int polled = node.pollLink(nowNs);
        for (final Iterator<Map.Entry<Long, UserQuery>> all = queries.entrySet().iterator(); all.hasNext();)
        {
            final Map.Entry<Long, UserQuery> oldest = all.next();
            if (nowNs - oldest.getValue().deadlineNs() < 0)
            {
                break;
            }
            all.remove();
            listener.onQueryTimeout(oldest.getKey());
        }
        return polled;
    }

    @Override
    public boolean isRegistered()
    {
        return link.isRegistered();
    }

    @Override
    public boolean isMasterLate(final long nowNs)
    {
        return !link.isRegistered() || link.isMasterLate(nowNs);
    }

    @Override
    public long position()
    {
        return link.position();
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return link.send(buffer, offset, length);
    }

    @Override
    public int queriesMax()
    {
        return QUERIES_MAX;
    }

    /** Sends a query to one replica. Players query their own user, and the node queries presence. */
    @Override
    public boolean sendQuery(
        final DirectBuffer buffer, final int offset, final int length, final long queryId, final long nowNs)
    {
        final boolean isOfUser = header.wrap(buffer, offset).templateId() == FindUserDecoder.TEMPLATE_ID;
        queries.put(queryId, !isOfUser ? new UserQuery(0, 0, nowNs + ANSWER_NS) : new UserQuery(
            findUser.wrapAndApplyHeader(buffer, offset, header).userId(), findUser.position(), nowNs + ANSWER_NS));
        final DirectBuffer query = SimulatedNode.copyOf(buffer, offset, length);
        final SimulatedCluster cluster = node.context().cluster();
        final SimulatedMember member = cluster.members().get(node.random().below(SimulatedCluster.MEMBERS));
        cluster.network().sendDatagram(node.address(), member, () -> member.onQuery(query, length));
        return true;
    }

    /** Handles the result of a replica; a late one is dropped, as in {@code QueryClient}. */
    void onAnswer(final DirectBuffer result, final int length)
    {
        header.wrap(result, 0);
        final int templateId = header.templateId();
        resultHeader.wrap(result, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        final UserQuery query = queries.remove(resultHeader.queryId());
        if (query != null)
        {
            if (query.userId() != 0)
            {
                node.context().observer().onQueryResult(query.userId(), query.position(), result);
            }
            listener.onQueryResult(templateId, result, 0, length);
        }
    }

    void onPacket(final DirectBuffer packet)
    {
        listener.onPacket(packet, 0, packet.capacity());
    }

    @Override
    public boolean sendPacket(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        return gameNodes.contains(nodeId) && node.offer(nodeId, buffer, offset, length);
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
        gameNodes.add(nodeId);
    }

    @Override
    public void onPeerDown(final int nodeId)
    {
        gameNodes.remove(nodeId);
    }

    /** The simulated node deregisters. */
    @Override
    public void close()
    {
        queries.clear();
    }
}
