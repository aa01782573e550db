package io.muster.master.election;

import io.aeron.cluster.client.ClusterEvent;
import io.muster.node.error.ErrorCode;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects that a new leader has removed entries which this replica has applied (decision 0003). Aeron only warns, and
 * the replica would try forever to join the log at a position after its end.
 */
public final class TruncationWatch
{
    private static final Pattern TRUNCATION =
        Pattern.compile("Truncating Cluster Log .* this\\.commitPosition=(\\d+) .* newPosition=(\\d+)");

    private TruncationWatch()
    {
    }

    /** Returns an error that stops the replica instead of such a warning, and any other error as it is. */
    public static Throwable escalate(final Throwable thrown)
    {
        final Matcher positions = TRUNCATION.matcher(thrown instanceof ClusterEvent ? thrown.getMessage() : "");
        if (positions.find() && Long.parseLong(positions.group(1)) > Long.parseLong(positions.group(2)))
        {
            return ErrorCode.APPLIED_ENTRIES_REMOVED.exception("this replica has applied the log up to " +
                positions.group(1) + ", but the new leader continues at " + positions.group(2));
        }
        return thrown;
    }
}
