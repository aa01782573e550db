package io.muster.operations.operate;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

/** The reasons for which a drain is refused. */
final class DrainRefusal
{
    private DrainRefusal()
    {
    }

    /** Returns the failure for a refused operation, or null if the reason is not about drains. */
    static CodedException of(final Operation refused)
    {
        final String target = refused.text("target");
        return switch (refused.text("code"))
        {
            case "LAST_NODE" -> new CodedException(ErrorCode.LAST_NODE, target +
                " is the last node that takes new players, or new instances of one of its games; nothing was changed");
            case "NODES_TOO_FULL" -> new CodedException(ErrorCode.NO_ROOM, "the other session nodes have room for " +
                refused.number("done") + " of the " + refused.number("total") + " players; nothing was changed");
            case "NODE_UNKNOWN" -> new CodedException(
                ErrorCode.DRAIN_STATE, target + " is not up; nothing was changed");
            default -> null;
        };
    }
}
