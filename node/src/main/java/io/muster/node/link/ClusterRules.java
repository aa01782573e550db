package io.muster.node.link;

import io.muster.codecs.Capability;

/**
 * The values of the master's log that nodes obey.
 *
 * @param featureLevel the level in force. A master below level 6 does not name its level, which then reads as 0.
 * @param isStrict     the setting {@code master.strict}; false below level 6.
 */
public record ClusterRules(int featureLevel, boolean isStrict)
{
    /** The rules of a cluster without {@link Capability#STRICT_RULES}, and of a node that has not registered yet. */
    public static final ClusterRules NONE = new ClusterRules(0, false);

    /** True if the level in force has a capability, so that no node can return to a release without the capability. */
    public boolean has(final Capability capability)
    {
        return featureLevel >= capability.level();
    }
}
