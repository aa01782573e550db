package io.muster.operations.operate.leader;

import io.muster.operations.local.NodeStatus;

/**
 * The state of one master at the moment of a check.
 *
 * @param name         such as {@code master-2}.
 * @param statusOrNull null if it does not reply.
 * @param isInService  true if it leads or follows a leader.
 */
public record MasterState(String name, NodeStatus statusOrNull, boolean isInService)
{
    boolean isLeader()
    {
        return statusOrNull != null && statusOrNull.isLeader();
    }

    /** Returns the end of a sentence about a master that is not in service. */
    String absence()
    {
        return statusOrNull == null ? " does not reply" :
            statusOrNull.values().has("problem") ? " keeps failing" : " does not follow the leader yet";
    }

    /** Returns a value of the status page; 0 without a reply. */
    long number(final String name)
    {
        return statusOrNull == null ? 0 : statusOrNull.number(name);
    }

    /** Returns the position up to which this master has both stored and applied the log. */
    long position()
    {
        return Math.min(number(NodeStatus.POSITION), number("recorded_position"));
    }
}
