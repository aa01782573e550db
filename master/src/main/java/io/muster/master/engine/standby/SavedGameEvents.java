package io.muster.master.engine.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DurableCountedEncoder;
import io.muster.codecs.InstancesKeptEncoder;
import io.muster.codecs.InstancesResumedEncoder;
import io.muster.codecs.SaveInstancesEncoder;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.OutboxWriter;

/** Sends the events about saved games, even to a node whose outbox is full. */
final class SavedGameEvents
{
    /** Instances in one event. */
    private static final int INSTANCES_MAX = 100;

    private final SaveInstancesEncoder saveInstances = new SaveInstancesEncoder();
    private final InstancesKeptEncoder instancesKept = new InstancesKeptEncoder();
    private final InstancesResumedEncoder instancesResumed = new InstancesResumedEncoder();
    private final DurableCountedEncoder durableCounted = new DurableCountedEncoder();
    private final InstanceDirectory instances;
    private final OutboxWriter outboxes;

    SavedGameEvents(final InstanceDirectory instances, final OutboxWriter outboxes)
    {
        this.instances = instances;
        this.outboxes = outboxes;
    }

    void saveInstances(final Node node)
    {
        outboxes.sendRequired(
            node, saveInstances.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).reserved(0).limit());
    }

    /** Sends the ids of all instances of a node, in at least one event. */
    void instancesKept(final Node node, final long commandSeq)
    {
        int instance = instances.firstOn(node);
        do
        {
            final InstancesKeptEncoder.InstancesEncoder group = instancesKept
                .wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .commandSeq(commandSeq).instancesCount(INSTANCES_MAX);
            for (int i = 0; i < INSTANCES_MAX && instance != InstanceDirectory.NONE; i++)
            {
                group.next().instanceId(instances.id(instance));
                instance = instances.nextOnNode(instance);
            }
            group.resetCountToIndex();
            instancesKept.isLast(instance == InstanceDirectory.NONE ? BooleanType.TRUE : BooleanType.FALSE);
            outboxes.sendRequired(node, instancesKept.limit());
        }
        while (instance != InstanceDirectory.NONE);
    }

    void instancesResumed(final Node node)
    {
        outboxes.sendRequired(
            node, instancesResumed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).reserved(0).limit());
    }

    void durableCounted(final Node node, final long instanceId, final long count, final boolean isClosed)
    {
        outboxes.sendRequired(node, durableCounted.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).count(count).isClosed(isClosed ? BooleanType.TRUE : BooleanType.FALSE).limit());
    }
}
