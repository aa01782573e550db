package io.muster.node.link;

import io.muster.codecs.Capability;
import io.muster.node.BuildVersion;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

/**
 * The values of the master's log that nodes obey.
 *
 * @param featureLevel the level in force.
 */
public record ClusterRules(int featureLevel)
{
    /** The rules of a node that has not registered yet. */
    public static final ClusterRules NONE = new ClusterRules(0);

    /** The lowest feature level of a running cluster with which this release works: that of release 0.5. */
    public static final int LEVEL_MIN = 7;

    /** @param level of the running masters; 0 if they name none. */
    public static CodedException tooOld(final long level)
    {
        return ErrorCode.CLUSTER_TOO_OLD.exception("the masters run " +
            (level > 0 ? "at feature level " + level : "at an earlier feature level") + ", and version " +
            BuildVersion.NAME + " needs level " + LEVEL_MIN);
    }

    /** True if the level in force has a capability, so that no node can return to a release without the capability. */
    public boolean has(final Capability capability)
    {
        return featureLevel >= capability.level();
    }
}
