package io.muster.failover.fault.soak;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.server.release.Release;

import java.util.List;

/** The games and the players that a {@link Soak} disturbs. */
public interface SoakLoad extends AutoCloseable
{
    /** The games that must survive the kill of a single server. The soak also moves the first between nodes. */
    List<String> games();

    /** Patterns of the lines that the games log. */
    default List<String> expectedLogLines()
    {
        return List.of();
    }

    /** Adds settings, and builds the versions that the soak deploys in turn. */
    List<Release> prepare(ClusterPlan plan);

    /** Runs when the cluster has the first version, before the players log in. */
    default void setUp(final FaultyCluster cluster)
    {
    }

    void preparePlayers(PlayerSimulationSettings players);

    /** Starts further bots, while the players play. */
    void begin(FaultyCluster cluster, int seconds);

    /** Ends these bots, adds their violations to the cluster, and returns evidence. */
    String end(FaultyCluster cluster, ObjectNode json);

    @Override
    void close();
}
