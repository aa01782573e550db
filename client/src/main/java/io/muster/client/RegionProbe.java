package io.muster.client;

import io.muster.client.wire.Connection;
import io.muster.client.wire.ConnectionListener;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerHeartbeatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Measures the round trip to one region, with heartbeats on a connection that has no login. */
final class RegionProbe implements ConnectionListener
{
    private static final int SAMPLES = 3;
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(2);
    /** Holds the request that opens a WebSocket. */
    private static final int SEND_BYTES = 4 * 1_024;

    private final Client client;
    private final Iterator<SessionNode> spareNodes;
    private final IntConsumer onSampleMs;
    private final Connection connection;
    /** Null after the end. */
    private SessionNode node;
    private int samples;
    private long stepNs;

    /** @param nodes at least one; the next one is tried if a node gives no sample. */
    RegionProbe(final Client client, final Iterator<SessionNode> nodes, final IntConsumer onSampleMs)
    {
        this.client = client;
        this.onSampleMs = onSampleMs;
        spareNodes = nodes;
        connection = new Connection(this, client.receiveBytes(), SEND_BYTES);
        endAttempt();
    }

    /** Returns true once the probe has ended. */
    boolean poll(final long nowNs)
    {
        if (node != null && nowNs - stepNs >= STEP_NS)
        {
            endAttempt();
        }
        final InetSocketAddress address =
            node == null || connection.isOpen() ? null : client.addresses().poll(node, nowNs);
        if (address != null)
        {
            connection.secure(client.tlsFor(node));
            connection.webSocket(node.url());
            connection.open(address, client.selector());
        }
        return node == null;
    }

    void close()
    {
        connection.close();
    }

    @Override
    public void onConnected()
    {
        sendHeartbeat();
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        // The node's own heartbeats have no clientNs.
        if (FRAMES.isWhole(frame, 0, frame.capacity()) &&
            FrameSchema.templateId(frame, 0) == SessionHeartbeatDecoder.TEMPLATE_ID &&
            new SessionHeartbeatDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).clientNs() != 0)
        {
            onSampleMs.accept(Regions.roundedMs(client.nowNs() - stepNs));
            if (++samples < SAMPLES)
            {
                sendHeartbeat();
            }
            else
            {
                endAttempt();
            }
        }
    }

    @Override
    public void onLost(final RefusalCode code, final String sentence)
    {
        endAttempt();
    }

    private void sendHeartbeat()
    {
        stepNs = client.nowNs();
        final int at = connection.claim(MessageHeaderEncoder.ENCODED_LENGTH + PlayerHeartbeatEncoder.BLOCK_LENGTH);
        if (at >= 0)
        {
            new PlayerHeartbeatEncoder().wrapAndApplyHeader(connection.buffer(), at, new MessageHeaderEncoder())
                .clientNs(1);
            connection.flush();
        }
    }

    private void endAttempt()
    {
        connection.close();
        node = samples == 0 && spareNodes.hasNext() ? spareNodes.next() : null;
        stepNs = client.nowNs();
    }
}
