package io.muster.master;

import io.aeron.cluster.service.ClientSession;
import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.NodeView;
import io.muster.master.outbound.LinkRefusal;
import org.agrona.DirectBuffer;

/**
 * Sends {@code LinkRefused} to a node that has no outbox here, through the cluster's egress. It gives up after a few
 * attempts: the node resends its batch and is refused again.
 */
final class LinkRefusalSender
{
    private static final int TRIES_MAX = 3;
    private static final int BATCH_BYTES_MIN = MessageHeaderDecoder.ENCODED_LENGTH + CommandBatchDecoder.BLOCK_LENGTH;

    private final LinkRefusal refusal;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();

    /** @param nodes the nodes that the master knows. */
    LinkRefusalSender(final NodeView nodes)
    {
        refusal = new LinkRefusal(nodes);
    }

    /** Refuses a frame. A frame that is not a CommandBatch names no node, so it gets no reply. */
    void refuse(
        final ClientSession session,
        final DirectBuffer frame,
        final int offset,
        final int length,
        final RefusalCode code)
    {
        if (length < BATCH_BYTES_MIN)
        {
            return;
        }
        header.wrap(frame, offset);
        if (header.schemaId() == CommandBatchDecoder.SCHEMA_ID &&
            header.templateId() == CommandBatchDecoder.TEMPLATE_ID)
        {
            batch.wrapAndApplyHeader(frame, offset, header);
            refuse(session, batch.nodeId(), batch.incarnation(), code);
        }
    }

    private void refuse(
        final ClientSession session, final int nodeId, final long incarnation, final RefusalCode code)
    {
        final int length = refusal.encode(nodeId, incarnation, code);
        for (int tries = 0; tries < TRIES_MAX && session.offer(refusal.buffer(), 0, length) < 0; tries++)
        {
            Thread.onSpinWait();
        }
    }
}
