package io.muster.console.demo;

import io.muster.console.load.PlayerSimulationThread;
import io.muster.node.error.CodedException;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.leader.LeaderChangeRequest;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The promotion of a master during a demo, and what the players noticed of it. */
final class DemoPromotion
{
    /** All processes of the demo share one machine, so the promoted master may be late for several elections. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final LeaderChangeRequest request;
    private final LocalNode target;
    private final PlayerSimulationThread players;
    private final int gapIndex;

    private DemoPromotion(
        final LeaderChangeRequest request, final LocalNode target, final PlayerSimulationThread players)
    {
        gapIndex = players.recordKill();
        this.request = request;
        this.target = target;
        this.players = players;
    }

    /** Requests that a follower becomes the leader. Does not wait for it. */
    static DemoPromotion begin(final LocalCluster cluster, final PlayerSimulationThread players)
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode target = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((master) -> !master.equals(leader)).findFirst().orElseThrow();
        final LeaderChangeRequest request = LeaderChangeRequest.promote(cluster, target, "demo").withTimeout(TIMEOUT);
        final DemoPromotion promotion = new DemoPromotion(request, target, players);
        request.begin();
        return promotion;
    }

    LocalNode target()
    {
        return target;
    }

    /** Returns a sentence if the target did not become the leader. */
    Optional<String> failure()
    {
        try
        {
            request.awaitLeader();
            return Optional.empty();
        }
        catch (final CodedException ex)
        {
            return Optional.of(target + " was promoted and does not lead: " + ex.getMessage());
        }
    }

    /** Returns a line for the summary. Call it when the players are done. */
    String summary()
    {
        return String.format(Locale.ROOT, "Longest wait for a reply of the master after %s was promoted: %,d ms.%n",
            target, players.controlGapsMs()[gapIndex]);
    }
}
