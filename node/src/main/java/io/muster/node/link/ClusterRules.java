package io.muster.node.link;

/**
 * The values of the master's log that nodes obey.
 *
 * @param featureLevel the level in force. A master below level 6 does not name its level, which then reads as 0.
 * @param isStrict     the setting {@code master.strict}; false below level 6.
 */
public record ClusterRules(int featureLevel, boolean isStrict)
{
    /** The first feature level at which the master sends rules. */
    public static final int FAIR_PLAY = 6;

    /** The rules of a cluster below {@link #FAIR_PLAY}, and of a node that has not registered yet. */
    public static final ClusterRules NONE = new ClusterRules(0, false);

    /** True if the level in force is at least {@link #FAIR_PLAY}, so that no node can return to 25af58f2. */
    public boolean hasFairPlay()
    {
        return featureLevel >= FAIR_PLAY;
    }
}
