package io.muster.operations.operate;

import io.muster.codecs.OperationKind;

import java.time.Duration;

/**
 * The options of a drain.
 *
 * @param deadline    after which the drain ends.
 * @param atDeadline  {@code keep}, {@code stop} or {@code cancel}, if players or instances are left then.
 * @param spread      the time over which a session node moves its players.
 * @param allowsJoins true if the running instances of a game node still accept players.
 * @param isKept      true if the node takes nobody after a restart either.
 * @param isForced    true to drain the last node that can take new players or instances.
 * @param moves       true if the instances of a game node move to other nodes, instead of running to their end.
 */
public record DrainOptions(
    Duration deadline, String atDeadline, Duration spread, boolean allowsJoins, boolean isKept, boolean isForced,
    boolean moves)
{
    private static final Duration SPREAD_MAX = Duration.ofSeconds(5);

    /**
     * Returns the options for a node whose process stops afterwards in any case, even if it is the last one.
     *
     * @param grace after which its process stops with the rest of its players and instances.
     */
    public static DrainOptions beforeStop(final Duration grace)
    {
        final Duration spread = grace.dividedBy(2);
        return new DrainOptions(
            grace, "keep", spread.compareTo(SPREAD_MAX) < 0 ? spread : SPREAD_MAX, false, false, true, true);
    }

    /** Returns these options for a drain that the master refuses for the last node. */
    DrainOptions unforced()
    {
        return new DrainOptions(deadline, atDeadline, spread, allowsJoins, isKept, false, moves);
    }

    /** Returns the request to drain a session node or a game node. */
    public OperationRequest request(final OperationTarget node, final String reason)
    {
        return OperationRequest.of(OperationKind.DRAIN, node, reason)
            .withTimeout(deadline)
            .withOptions("&spreadMs=" + spread.toMillis() + "&atDeadline=" + atDeadline +
                "&allowsJoins=" + allowsJoins + "&isKept=" + isKept + "&isForced=" + isForced +
                "&movesInstances=" + moves);
    }
}
