package io.muster.failover.simulation.version;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/** Each copy of an instance runs the version with which the master has started it: standbys and resumed games too. */
final class InstanceKeepsItsVersion implements Invariant, EventObserver
{
    /** The number of copies that have begun in a version which was not current any more. */
    int copiesOfOldVersions;

    private final Map<Long, Long> started = new HashMap<>();
    private long newest;
    private InvariantViolation broken;

    @Override
    public void onStart(final MasterModel model)
    {
        model.observe(this);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        if (FrameSchema.templateId(event, 0) == StartInstanceDecoder.TEMPLATE_ID)
        {
            final StartInstanceDecoder start =
                new StartInstanceDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
            started.put(start.instanceId(), start.version());
            newest = start.version() == Keyword.NONE ? newest : start.version();
        }
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        // Only the events for game nodes count.
    }

    /** A node would take an exception in a game for a failure of that game, so the next entry throws it. */
    void onInit(final long instanceId, final long version)
    {
        copiesOfOldVersions += version == newest ? 0 : 1;
        if (started.getOrDefault(instanceId, version) != version)
        {
            broken = violation("instance %d of version '%s' runs '%s'",
                instanceId, Keyword.text(started.get(instanceId)), Keyword.text(version));
        }
    }

    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry)
    {
        if (broken != null)
        {
            throw broken;
        }
    }
}
