package io.muster.failover.simulation.match;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/** Each epoch of a queue has one table of ranges on all nodes, and the ranges cover every key once. */
final class OneTablePerEpoch implements Invariant
{
    /** The most ranges that a queue has had. */
    int rangesMax;

    private final Map<String, String> tablesByEpoch = new HashMap<>();

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        if (FrameSchema.templateId(buffer, offset) != QueueChangedDecoder.TEMPLATE_ID)
        {
            return;
        }
        final QueueChangedDecoder event = new QueueChangedDecoder().wrapAndApplyHeader(buffer, offset,
            new MessageHeaderDecoder());
        final TreeMap<Long, Integer> owners = new TreeMap<>();
        for (final QueueChangedDecoder.RangesDecoder range : event.ranges())
        {
            check(owners.isEmpty() ? range.low() == Long.MIN_VALUE : range.low() > owners.lastKey(), "TicketInOneRange",
                "ranges overlap or have a gap");
            owners.put(range.low(), range.nodeId());
        }
        final String table = owners + " " + event.previousPercent();
        rangesMax = Math.max(rangesMax, owners.size());
        check(tablesByEpoch.computeIfAbsent(event.queue() + " " + event.epoch(), (key) -> table).equals(table),
            "TicketInOneRange", "epoch " + event.epoch() + " has two tables");
    }
}
