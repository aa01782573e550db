package io.muster.failover.fault.store;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ProcessKind;

import java.util.List;

/** A fault in a cluster with world nodes, while the players earn coins. */
public interface StoreFault extends Fault
{
    /** Time for a node to notice a change. */
    long NOTICE_MS = 30_000;

    /** True if a database is away for a while, so that logins, joins and reads may be refused. */
    boolean takesDatabaseAway();

    @Override
    default void preparePlayers(final PlayerSimulationSettings players)
    {
        players.hasAccounts = true;
        players.mayLackDatabases = takesDatabaseAway();
    }

    @Override
    default List<String> expectedLogLines()
    {
        final String slow = "muster: slow \\w+ of owner .*";
        return !takesDatabaseAway() ? List.of(slow) : List.of(slow, "muster: .* is back",
            "muster: (" + ErrorCode.STORE_AWAY.code() + "|" + ErrorCode.ACCOUNTS_AWAY.code() + ") .*");
    }

    /** A database that is away is no reason for a node to stop. */
    @Override
    default boolean mayStopNodes()
    {
        return !takesDatabaseAway();
    }

    /** Returns the sum of a gauge over all world nodes. */
    default long sumOf(final FaultyCluster cluster, final String gauge)
    {
        return cluster.processes().nodes(ProcessKind.WORLD).stream()
            .mapToLong((node) -> cluster.counter(node, gauge)).sum();
    }

    /** Waits until no world node reports a database as away. */
    default void awaitReturn(final FaultyCluster cluster)
    {
        if (!Await.within(NOTICE_MS, () -> sumOf(cluster, "store_away") + sumOf(cluster, "accounts_away") == 0))
        {
            cluster.addViolation("the world nodes did not notice that the database is back");
        }
    }
}
