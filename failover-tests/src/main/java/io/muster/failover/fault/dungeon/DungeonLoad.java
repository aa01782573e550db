package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.soak.SoakLoad;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.NodeStatus;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;

import java.util.List;

/** The dungeon for a soak: parties travel between town and dungeons, and others trade, on an encrypted cluster. */
public final class DungeonLoad implements SoakLoad
{
    /** The step {@code encryption = require}. */
    private static final int REQUIRED = 3;

    private final int players;
    private DungeonProject project;
    private AuctionBots traders;
    private int runePrice;

    public DungeonLoad(final int players)
    {
        this.players = players;
    }

    @Override
    public List<String> games()
    {
        return List.of("town", "dungeon");
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of(DungeonProject.LOG_LINES);
    }

    @Override
    public List<Release> prepare(final ClusterPlan plan)
    {
        plan.encrypting();
        project = new DungeonProject(players);
        runePrice = project.welcomeWith(AuctionBots.START_GOLD);
        final List<Release> versions = List.of(project.build(1), project.build(2), project.build(3));
        project.loadBots();
        return versions;
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings settings)
    {
        project.preparePlayers(settings);
    }

    @Override
    public void begin(final FaultyCluster cluster, final int seconds)
    {
        IneffectiveFaultException.unless(
            cluster.counter(cluster.awaitLeader(), NodeStatus.ENCRYPTION) == REQUIRED, "the cluster does not encrypt");
        traders = new AuctionBots(cluster.processes().playerEndpoints(), runePrice);
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        traders.awaitRound();
        return traders.check(cluster::addViolation) + "\n" + project.measures(json);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(traders, project);
    }
}
