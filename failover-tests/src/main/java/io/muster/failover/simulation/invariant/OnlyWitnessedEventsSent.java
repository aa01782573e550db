package io.muster.failover.simulation.invariant;

import io.muster.codecs.EventBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.model.ModelNode.OutboxEvent;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.event.EventFieldsReader;
import org.agrona.DirectBuffer;

import java.util.List;

/** A replica sends only events of entries that two replicas have applied, and sends them unchanged. */
final class OnlyWitnessedEventsSent implements Invariant
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventBatchDecoder batch = new EventBatchDecoder();
    private final EventFieldsReader reader = new EventFieldsReader();
    private MasterModel model;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onSending(final int memberId, final DirectBuffer buffer, final LogEntry secured)
    {
        batch.wrapAndApplyHeader(buffer, 0, header);
        if (batch.position() > secured.position())
        {
            throw violation("replica %d sends events up to position %d, but two replicas have applied only %s",
                memberId, batch.position(), secured);
        }
        final ModelNode node = model.node(batch.nodeId());
        final List<OutboxEvent> expected = node == null ? null : node.sentEvents(batch.incarnation());
        if (expected == null)
        {
            throw violation("replica %d sends to incarnation %d of node %d, which never registered",
                memberId, batch.incarnation(), batch.nodeId());
        }
        long eventSeq = batch.firstEventSeq();
        OutboxEvent last = null;
        for (final EventBatchDecoder.EventsDecoder event : batch.events())
        {
            last = eventSeq <= expected.size() ? expected.get((int)eventSeq - 1) : null;
            final int at = batch.limit() + EventBatchDecoder.EventsDecoder.messageHeaderLength();
            final EventFields sent = reader.read(buffer, at);
            event.skipMessage();
            if (last == null || !sent.equals(last.event()))
            {
                throw violation("replica %d sends node %d event %d %s, not %s", memberId, batch.nodeId(),
                    eventSeq, sent, last == null ? "none" : last.event());
            }
            eventSeq++;
        }
        if (last == null || last.position() != batch.position() || last.applied() != batch.appliedCommandSeq())
        {
            throw violation("replica %d reports to node %d that commands up to %d are applied at %d, not %s",
                memberId, batch.nodeId(), batch.appliedCommandSeq(), batch.position(), last);
        }
    }
}
