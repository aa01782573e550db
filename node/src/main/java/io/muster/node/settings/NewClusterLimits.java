package io.muster.node.settings;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The limits that {@code up} and the packages write into the settings of a new cluster's masters. The defaults of these
 * settings are far lower, because a master that sets none must start with the JVM flag of an earlier release.
 */
public final class NewClusterLimits
{
    /** The values by the names of their settings. A closed season keeps its scores for a while beside the next one. */
    public static final Map<String, String> VALUES = Collections.unmodifiableMap(new TreeMap<>(Map.of(
        "master.blocksMax", "1000000",
        "master.feedMax", "262144",
        "master.guildMembersMax", "1000000",
        "master.guildsMax", "100000",
        "master.mutesMax", "100000",
        "master.partiesMax", "250000",
        "master.scoresMax", "2000000",
        "master.standbysMax", "100000")));

    private NewClusterLimits()
    {
    }
}
