package io.muster.operations.report;

import io.muster.codecs.Capability;
import io.muster.operations.local.NodeStatus;

import java.util.Optional;

/** The line that tells operators what a cluster leaves open while {@code master.strict} is off. */
public final class StrictNotice
{
    /** The name of the line in JSON. */
    public static final String FIELD = "strictNotice";

    private static final String OPEN = "master.strict is off: a stored token can take over its account, sample " +
        "games pay coins, and any asset moves through guilds, also during a game. ";

    private StrictNotice()
    {
    }

    /**
     * Returns nothing for a strict cluster.
     *
     * @param featureLevel a master's {@link NodeStatus#FEATURE_LEVEL}, or 0 if no master has replied.
     * @param strict       the same master's {@link NodeStatus#STRICT}.
     */
    public static Optional<String> of(final long featureLevel, final long strict)
    {
        return featureLevel <= 0 || strict == 1 ? Optional.empty() : Optional.of(OPEN +
            (featureLevel < Capability.STRICT_RULES.level() ? "Finalize the upgrade, then run " : "Turn it on with ") +
            "./muster settings set master.strict true");
    }

    /** Returns the line for the status page of a master. */
    public static Optional<String> of(final NodeStatus master)
    {
        return of(master.number(NodeStatus.FEATURE_LEVEL), master.number(NodeStatus.STRICT));
    }
}
