package io.muster.master.outbound;

import io.muster.codecs.LinkRefusedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.NodeView;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Encodes {@code LinkRefused}, with what the master knows of the node that has the same id. One thread owns it. */
public final class LinkRefusal
{
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LinkRefusedEncoder refused = new LinkRefusedEncoder();
    private final NodeView nodes;

    public LinkRefusal(final NodeView nodes)
    {
        this.nodes = nodes;
    }

    /** Encodes the refusal of an incarnation into the {@link #buffer}. @return the length. */
    public int encode(final int nodeId, final long incarnation, final RefusalCode code)
    {
        final int slot = nodes.slotOf(nodeId);
        final boolean isKnown = slot >= 0;
        refused.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(incarnation)
            .nodeId(nodeId)
            .code(code)
            .otherIncarnation(isKnown ? nodes.incarnation(slot) : 0)
            .otherSilentMs(isKnown ? (int)Math.min(Integer.MAX_VALUE, nodes.silentMs(slot)) : 0)
            .featureLevel(nodes.featureLevel())
            .otherEndpoint(isKnown ? nodes.eventEndpoint(slot) : "");
        return MessageHeaderEncoder.ENCODED_LENGTH + refused.encodedLength();
    }

    /** Returns the buffer with the last message at index 0. */
    public DirectBuffer buffer()
    {
        return buffer;
    }
}
