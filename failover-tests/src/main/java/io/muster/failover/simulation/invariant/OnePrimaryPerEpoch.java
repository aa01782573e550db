package io.muster.failover.simulation.invariant;

import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.DropInstanceDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StartStandbyDecoder;
import io.muster.codecs.TakeOverDecoder;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/** After a pair of an instance ends, either the standby has taken over or the primary runs alone, but never both. */
final class OnePrimaryPerEpoch implements Invariant
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** The epoch of each copy that is in a pair. */
    private final Map<Copy, Long> epochs = new HashMap<>();
    /** The node that has continued the instance of each epoch. */
    private final Map<Long, Integer> heirs = new HashMap<>();

    private record Copy(int nodeId, long incarnation, long instanceId)
    {
    }

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        switch (header.wrap(buffer, offset).templateId())
        {
            case StartStandbyDecoder.TEMPLATE_ID ->
            {
                final StartStandbyDecoder event = new StartStandbyDecoder().wrapAndApplyHeader(buffer, offset, header);
                epochs.put(new Copy(nodeId, incarnation, event.instanceId()), event.epoch());
            }
            case AssignStandbyDecoder.TEMPLATE_ID ->
                on(nodeId, incarnation, new AssignStandbyDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TakeOverDecoder.TEMPLATE_ID -> inherit(new Copy(
                nodeId, incarnation, new TakeOverDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId()));
            case DropInstanceDecoder.TEMPLATE_ID -> epochs.remove(new Copy(nodeId, incarnation,
                new DropInstanceDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId()));
            default ->
            {
                // No change of a role.
            }
        }
    }

    private void on(final int nodeId, final long incarnation, final AssignStandbyDecoder event)
    {
        final Copy primary = new Copy(nodeId, incarnation, event.instanceId());
        inherit(primary);
        if (event.nodeId() != 0)
        {
            epochs.put(primary, event.epoch());
        }
    }

    private void inherit(final Copy copy)
    {
        final Long epoch = epochs.remove(copy);
        final Integer other = epoch == null ? null : heirs.put(epoch, copy.nodeId);
        if (other != null)
        {
            throw violation("nodes %d and %d both continue instance %d after epoch %d",
                other, copy.nodeId, copy.instanceId, epoch);
        }
    }

    boolean isInPair(final int nodeId, final long instanceId)
    {
        return epochs.keySet().stream().anyMatch((copy) -> copy.nodeId == nodeId && copy.instanceId == instanceId);
    }
}
