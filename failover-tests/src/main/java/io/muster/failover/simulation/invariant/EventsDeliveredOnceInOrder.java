package io.muster.failover.simulation.invariant;

import io.muster.codecs.CommandsAppliedDecoder;
import io.muster.codecs.CommandsHeldDecoder;
import io.muster.codecs.CommandsWantedDecoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.NodeRegisteredDecoder;
import io.muster.codecs.RulesChangedDecoder;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.model.ModelNode.OutboxEvent;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.event.EventFieldsReader;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node receives every event sent to its incarnation, from the first on, once and in order. */
final class EventsDeliveredOnceInOrder implements Invariant
{
    private final EventFieldsReader reader = new EventFieldsReader();
    private final Map<Long, Integer> shownOf = new HashMap<>();
    private MasterModel model;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        final ModelNode node = model.node(nodeId);
        final List<OutboxEvent> expected = node == null ? null : node.sentEvents(incarnation);
        final long key = incarnation * 64 + nodeId;
        int index = shownOf.getOrDefault(key, 0);
        while (expected != null && index < expected.size() && isOfLink(expected.get(index).event().template()))
        {
            index++;
        }
        final EventFields event = reader.read(buffer, offset);
        if (expected == null || index >= expected.size() || !event.equals(expected.get(index).event()))
        {
            throw violation("node %d received %s as event %d of incarnation %d, not %s", nodeId, event,
                index + 1, incarnation,
                expected == null || index >= expected.size() ? "none" : expected.get(index).event());
        }
        shownOf.put(key, index + 1);
    }

    private static boolean isOfLink(final int template)
    {
        return template == NodeRegisteredDecoder.TEMPLATE_ID || template == CommandsAppliedDecoder.TEMPLATE_ID ||
            template == CommandsWantedDecoder.TEMPLATE_ID || template == NodeDownDecoder.TEMPLATE_ID ||
            template == RulesChangedDecoder.TEMPLATE_ID || template == CommandsHeldDecoder.TEMPLATE_ID;
    }
}
