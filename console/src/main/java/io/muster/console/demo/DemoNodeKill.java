package io.muster.console.demo;

import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.function.Consumer;

/** The kill of a world node or a game node in the demo, and its restart. */
final class DemoNodeKill
{
    private static final int STANDBY_WAIT_S = 15;

    private final LocalCluster cluster;
    private final LocalNode node;
    private final Consumer<String> events;
    private final int killAt;
    private final int restartAt;
    private final boolean isSupervised;

    private boolean isKilled;
    private boolean isRestarted;

    /**
     * @param killAt       the second of the kill; 0: never.
     * @param isSupervised true if a host agent restarts the node.
     * @param events       receives a sentence for each step.
     */
    DemoNodeKill(
        final LocalCluster cluster,
        final ProcessKind kind,
        final int killAt,
        final int restartAt,
        final boolean isSupervised,
        final Consumer<String> events)
    {
        this.cluster = cluster;
        this.isSupervised = isSupervised;
        this.events = events;
        node = cluster.nodes(kind).get(0);
        this.killAt = killAt;
        this.restartAt = restartAt;
    }

    /** Performs the step that is due at this second. Returns true if that was the kill. */
    boolean poll(final int elapsedS)
    {
        if (isPending() && elapsedS >= killAt && (elapsedS >= killAt + STANDBY_WAIT_S || hasStandbys()))
        {
            isKilled = true;
            cluster.kill(node);
            events.accept(node + " killed");
            return true;
        }
        if (isKilled && !isRestarted && (isSupervised ? node.isAlive() : elapsedS >= restartAt))
        {
            isRestarted = true;
            if (!isSupervised)
            {
                cluster.restart(node);
            }
            events.accept(node + " restarted");
        }
        return false;
    }

    /** The demo shows a takeover, which needs ready standbys. On a slow machine the first games get theirs late. */
    private boolean hasStandbys()
    {
        return node.spec().kind() != ProcessKind.GAME ||
            cluster.status(node).filter((status) -> status.number("instances_alone") == 0).isPresent();
    }

    /** True if the node is yet to be killed. */
    boolean isPending()
    {
        return killAt > 0 && !isKilled;
    }

    /** True unless the node was killed and does not serve again yet. */
    boolean isBack()
    {
        return !isKilled || isRestarted && cluster.isHealthy(node);
    }
}
