package io.muster.failover.simulation.node;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnterEncoder;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.node.link.LinkProtocol;
import io.muster.node.link.LinkListener;
import io.muster.node.link.NodeRegistration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * A load generator on a real link. In bursts, it logs in the same user over one connection after another. This fills
 * its command window and its outbox, which a few hundred players cannot do.
 */
public final class LoadNode extends SimulatedNode implements LinkListener
{
    private static final long BURST_EVERY_MAX_NS = 3_000_000_000L;
    private static final int BURST_MAX = 600;
    private static final byte[] NAME = "load".getBytes(StandardCharsets.US_ASCII);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UserEnterEncoder userEnter = new UserEnterEncoder();
    private LinkProtocol link;
    private long connections;
    private long burstNs;
    private int due;
    private boolean isCalm;

    public LoadNode(final int nodeId, final SimulationContext context, final SeededRandom random)
    {
        super(nodeId, context, random, new NodeRegistration(
            1, "node:" + nodeId, "play:" + nodeId, new NodeRegistration.SessionPart(0, 0, "localhost")));
    }

    @Override
    void startAgents()
    {
        link = connect(this);
        due = 0;
    }

    /** Stops the load. */
    public void stopLoad()
    {
        isCalm = true;
    }

    @Override
    int runAgents(final long nowNs)
    {
        if (!isCalm && nowNs >= burstNs)
        {
            burstNs = nowNs + random().between(0, BURST_EVERY_MAX_NS);
            due += random().below(BURST_MAX);
        }
        while (due > 0 && enter())
        {
            due--;
        }
        return pollLink(nowNs);
    }

    private boolean enter()
    {
        userEnter.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(++connections)
            .clientId(Long.MAX_VALUE)
            .accountId(0).keyEpoch(0).places(0)
            .userId(0)
            .eventSeq(0)
            .nameKeyHigh(0)
            .nameKeyLow(0)
            .clusterId(0)
            .keyGeneration(0)
            .putName(NAME, 0, NAME.length);
        return link.send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + userEnter.encodedLength());
    }

    @Override
    void closeAgents()
    {
        due = 0;
    }

    @Override
    void onKilled()
    {
        due = 0;
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        due = 0;
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer event, final int offset, final int length)
    {
        // The load needs no reply.
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        due = 0;
    }

    @Override
    protected void onAnswer(final int memberId, final DirectBuffer answer, final int length)
    {
        throw new IllegalStateException("this node sends no queries");
    }

    @Override
    public void onPacket(final int fromNodeId, final DirectBuffer packet)
    {
        throw new IllegalStateException("this node has no players");
    }
}
