package io.muster.game.host;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ProbeRegionDecoder;
import io.muster.codecs.RegionProbedEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Replies to the probes by which session nodes of other regions measure their round trip. */
final class RegionProbes
{
    private final MessageHeaderDecoder probeHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder replyHeader = new MessageHeaderEncoder();
    private final ProbeRegionDecoder probe = new ProbeRegionDecoder();
    private final RegionProbedEncoder reply = new RegionProbedEncoder();
    private final UnsafeBuffer packet =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RegionProbedEncoder.BLOCK_LENGTH]);
    private final PlayPort port;
    private final int nodeId;

    RegionProbes(final PlayPort port, final int nodeId)
    {
        this.port = port;
        this.nodeId = nodeId;
    }

    void on(final DirectBuffer buffer, final int offset)
    {
        probe.wrapAndApplyHeader(buffer, offset, probeHeader);
        reply.wrapAndApplyHeader(packet, 0, replyHeader).sentNs(probe.sentNs()).nodeId(nodeId)
            .roundTripMs(port.masterRoundTripMs());
        port.offer(probe.nodeId(), packet, 0, packet.capacity());
    }
}
