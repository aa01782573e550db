package io.muster.replay.dump;

import io.muster.replay.log.LogEntryKind;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.ProbeEntries;

import java.util.Set;

/**
 * Selects the messages of a log that meet all conditions.
 *
 * @param userIds    ids of the user; null: any.
 * @param userName   name of the user, or null.
 * @param instanceId 0: any.
 * @param nodeId     0: any.
 * @param type       a message of the schema or the label of an {@link LogEntryKind}; null: any.
 * @param isAll      true to include ticks, heartbeats and probes.
 */
public record LogFilter(Set<Long> userIds, String userName, long instanceId, int nodeId, String type, boolean isAll)
{
    /** True for an entry, other than a batch, that is selected. */
    boolean accepts(final LogEntryKind kind)
    {
        final boolean isOfSomebody = userIds != null || instanceId != 0 || nodeId != 0;
        return !isOfSomebody && (type == null ? isAll || kind != LogEntryKind.TICK : type.equals(kind.label()));
    }

    /** True if messages of this node can be selected. */
    boolean accepts(final int node)
    {
        return nodeId == 0 || nodeId == node;
    }

    /** True if heartbeats are selected. */
    boolean acceptsHeartbeats()
    {
        return isAll && userIds == null && instanceId == 0 && type == null;
    }

    /** True if the probes of a change of the leader are selected. */
    boolean acceptsProbes()
    {
        return ProbeEntries.TYPE.equals(type) || acceptsHeartbeats() && nodeId == 0;
    }

    /** True if a command is selected. */
    boolean accepts(final MessagePrinter message)
    {
        final boolean isUser = userIds == null || userIds.stream().anyMatch(message::namesUser) ||
            userName != null && userName.equals(message.name());

        return isUser && (instanceId == 0 || message.namesInstance(instanceId)) &&
            (type == null || message.contains(type));
    }
}
