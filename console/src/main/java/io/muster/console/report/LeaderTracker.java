package io.muster.console.report;

import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tracks the leader of a cluster, and describes changes for a status line. */
public final class LeaderTracker
{
    private final LocalCluster cluster;
    private final List<String> updates = new ArrayList<>();
    private LocalNode leader;
    private LocalNode restarted;

    public LeaderTracker(final LocalCluster cluster, final LocalNode leader)
    {
        this.cluster = cluster;
        this.leader = leader;
    }

    /** Records that the console has killed the leader. */
    public void onKilled(final LocalNode node)
    {
        updates.add("leader " + node.spec().number() + " killed");
        leader = null;
    }

    /** Records that the console has restarted a master. */
    public void onRestarted(final LocalNode node)
    {
        updates.add("master " + node.spec().number() + " restarted");
        restarted = node;
    }

    /** Records that the console has requested another leader. */
    public void onPromoted(final LocalNode node)
    {
        updates.add("master " + node.spec().number() + " is promoted");
    }

    /** Reads the masters' status pages. */
    public void poll()
    {
        final Optional<LocalNode> now = cluster.leader();
        if (now.isPresent() && now.get() != leader)
        {
            leader = now.get();
            updates.add("leader is " + leader.spec().number() + " now");
        }
        if (restarted != null && cluster.isHealthy(restarted))
        {
            updates.add("master " + restarted.spec().number() + " is back as " +
                (restarted == leader ? "leader" : "follower"));
            restarted = null;
        }
    }

    /** Returns the number of the leading master, or a dash. */
    public String leaderText()
    {
        return leader == null ? "-" : String.valueOf(leader.spec().number());
    }

    /** True if there is a leader and the restarted master is healthy. */
    public boolean isSettled()
    {
        return leader != null && restarted == null;
    }

    /** Returns the changes since the last call. */
    public String takeUpdates()
    {
        final String taken = String.join("; ", updates);
        updates.clear();
        return taken;
    }

    /** Returns the nodes whose process has ended without being killed. */
    public List<LocalNode> exitedNodes()
    {
        return cluster.nodes().stream().filter((node) -> !node.isAlive()).toList();
    }
}
