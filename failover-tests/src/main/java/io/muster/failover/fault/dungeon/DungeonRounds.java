package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.store.StoreFault;
import io.muster.operations.local.ClusterPlan;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.stream.Stream;

/**
 * Kills a game node and the leader, and deploys a version, while parties go from the town into their dungeons and back.
 */
public final class DungeonRounds implements StoreFault
{
    private static final int BOTS = 100;

    private final StoreFault gameKill = LoseGameNode.killed();
    private DungeonProject project;
    private Release first;
    private Release second;

    @Override
    public String name()
    {
        return "dungeon";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a game node and the leader, and a deployment, while " + BOTS + " bots play the dungeon";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.concat(gameKill.expectedLogLines().stream(),
            Stream.of(DungeonProject.LOG_LINES, Cheaters.LOG_LINES)).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        project = new DungeonProject(BOTS);
        project.addVault();
        first = project.build(1);
        project.raisePrice();
        second = project.build(2);
        project.loadBots();
        plan.storing().matching();
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        DungeonProject.deploy(cluster, first);
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        project.preparePlayers(players);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        project.awaitRounds("before the faults");
        try (Cheaters cheaters = new Cheaters(cluster.processes().playerEndpoints()))
        {
            final String takeovers = gameKill.inject(cluster);
            cluster.awaitAllHealthy();
            cluster.kill(cluster.awaitLeader());
            cluster.awaitAllHealthy();
            project.awaitRounds("after the kills");
            DungeonProject.deploy(cluster, second);
            project.awaitRounds("after the deployment");
            return takeovers + "; " + cheaters.check(cluster::addViolation);
        }
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        return project.measures(json);
    }

    @Override
    public void release()
    {
        CloseHelper.close(project);
    }
}
