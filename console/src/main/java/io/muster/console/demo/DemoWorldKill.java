package io.muster.console.demo;

import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;

import java.util.function.Consumer;

/** The kill of a world node in the demo, and its restart. */
final class DemoWorldKill
{
    /** A starting JVM takes a whole core, so by default the node returns after the failover and the promotion. */
    private static final int RESTART_AFTER_S = 27;

    private final LocalCluster cluster;
    private final LocalNode node;
    private final Consumer<String> events;
    private final int killAt;
    private final int restartAt;
    private final boolean isSupervised;

    private boolean isKilled;
    private boolean isRestarted;

    /**
     * @param isSupervised true if a host agent restarts the node.
     * @param events       receives a sentence for each step.
     */
    DemoWorldKill(
        final LocalCluster cluster,
        final DemoSettings settings,
        final boolean isSupervised,
        final Consumer<String> events)
    {
        this.cluster = cluster;
        this.isSupervised = isSupervised;
        this.events = events;
        node = cluster.nodes(ProcessKind.WORLD).get(0);
        killAt = settings.killWorldAt();
        restartAt = Math.min(killAt + RESTART_AFTER_S, settings.seconds());
    }

    /** Performs the step that is due at this second. */
    void poll(final int elapsedS)
    {
        if (killAt > 0 && !isKilled && elapsedS >= killAt)
        {
            isKilled = true;
            cluster.kill(node);
            events.accept(node + " killed");
        }
        else if (isKilled && !isRestarted && (isSupervised ? node.isAlive() : elapsedS >= restartAt))
        {
            isRestarted = true;
            if (!isSupervised)
            {
                cluster.restart(node);
            }
            events.accept(node + " restarted");
        }
    }

    /** True unless the node was killed and does not serve again yet. */
    boolean isBack()
    {
        return !isKilled || isRestarted && cluster.isHealthy(node);
    }
}
