package io.muster.session.backend;

import io.aeron.Aeron;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.node.capture.CaptureRing;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.QueryClient;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.PlayPeers;
import io.muster.node.play.TickPace;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;

/** The {@link Backend} of a real node over Aeron: the link, queries, and packets of game nodes. */
public final class AeronBackend implements Backend
{
    private static final int PACKETS_MAX = 256;
    /** The number of packets from which the share of local packets is taken. */
    private static final int SAMPLE_PACKETS = 1_024;

    private final MasterLink link;
    private final QueryClient queries;
    private final PlayPeers peers;
    private final ForwardingListener listener = new ForwardingListener();
    private final FragmentHandler onPacket =
        (buffer, offset, length, ignored) -> listener.onPacket(buffer, offset, length);
    private final int queriesMax;
    private final TickPace pace;

    private BooleanSupplier hasRoom = () -> true;
    private int sentCount;
    private int localCount;

    public AeronBackend(
        final NodeSettings nodeSettings,
        final LinkSettings linkSettings,
        final Aeron aeron,
        final NodeRegistration registration,
        final LocalPeers local,
        final Counters counters,
        final CaptureRing capture)
    {
        link = new MasterLink(linkSettings, aeron, registration, listener, counters, capture);
        queries = new QueryClient(linkSettings, aeron, registration.eventEndpoint(), listener, counters, capture);
        peers = new PlayPeers(nodeSettings, aeron, registration.playEndpoint(), local, counters);
        pace = local.pace;
        pace.setSessionBehind(peers::isInboxFilling);
        queriesMax = linkSettings.queriesMax;
    }

    /** Leaves packets unread while their messages would find no room on the way to the players. */
    public AeronBackend limitedBy(final BooleanSupplier newHasRoom)
    {
        hasRoom = newHasRoom;
        return this;
    }

    /** Polls the master's events first, since they determine how packets of game nodes are handled. */
    @Override
    public int poll(final long nowNs, final BackendListener newListener)
    {
        listener.forwardTo(newListener);
        return link.poll(nowNs) + queries.poll(nowNs) + pollPackets();
    }

    /** Asks for room before each packet, since one broadcast becomes a message for each of its players. */
    private int pollPackets()
    {
        int work = 0;
        for (int polled = 1; polled > 0 && work < PACKETS_MAX && hasRoom.getAsBoolean(); work += polled)
        {
            polled = peers.poll(onPacket, 1);
        }
        return work;
    }

    @Override
    public boolean isRegistered()
    {
        return link.isRegistered();
    }

    @Override
    public boolean isMasterLate(final long nowNs)
    {
        return !link.isRegistered() || link.protocol().isMasterLate(nowNs);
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
        return queriesMax;
    }

    @Override
    public boolean sendQuery(
        final DirectBuffer buffer, final int offset, final int length, final long queryId, final long nowNs)
    {
        return queries.send(buffer, offset, length, queryId, nowNs);
    }

    @Override
    public boolean sendPacket(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        localCount += peers.isLocal(nodeId) ? 1 : 0;
        if (++sentCount == SAMPLE_PACKETS)
        {
            pace.setMostlyLocal(localCount >= SAMPLE_PACKETS / 4 * 3);
            sentCount = 0;
            localCount = 0;
        }
        return peers.offer(nodeId, buffer, offset, length);
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
        peers.onNodeUp(nodeId, playEndpoint);
    }

    @Override
    public void onWorldNodeUp(final int nodeId, final String playEndpoint)
    {
        peers.onNodeUp(nodeId, playEndpoint, true);
    }

    @Override
    public void onPeerDown(final int nodeId)
    {
        peers.onNodeDown(nodeId);
    }

    @Override
    public void close()
    {
        pace.setSessionBehind(() -> false);
        link.close();
        queries.close();
        peers.close();
    }
}
