package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.phase.FaultPhase;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.NetworkEmulator;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Plays the dungeon in a region far from the masters, and cuts the link between the regions three times. All bots are
 * in the far region, and know only the address of the home region at first. The link is encrypted, and drops packets
 * above its MTU.
 */
public final class RegionCut implements StoreFault
{
    private static final int BOTS = 30;
    private static final int ROUND_TRIP_MS = 100;
    private static final int LOSS_PERCENT = 1;
    private static final int MTU = 1_450;
    private static final List<Integer> CUTS_S = List.of(1, 8, 50);
    private static final long INPUT_WAIT_MS_MAX = 250;
    /** The time after a cut in which the inputs still count. */
    private static final long RETURN_MS = 10_000;
    private static final long TIMEOUT_S = 120;
    private static final int FAR = 2;

    private DungeonProject project;
    private Release release;

    @Override
    public String name()
    {
        return "region-cut";
    }

    @Override
    public String description()
    {
        return "a region " + ROUND_TRIP_MS + " ms away with " + LOSS_PERCENT +
            " % loss is cut off for 1, 8 and 50 s, while " + BOTS + " bots play the dungeon there";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES, FaultRequirement.PYTHON);
    }

    /** For the far region it is away. */
    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public long inputWaitMsMax()
    {
        return INPUT_WAIT_MS_MAX;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.concat(StoreFault.super.expectedLogLines().stream(),
            Stream.of(DungeonProject.LOG_LINES, "muster: the region far .*")).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        project = new DungeonProject(BOTS);
        project.addClockToTown();
        release = project.build(1);
        project.loadBots();
        plan.storing().matching().withFronts().encrypting().inRegions("home", "far");
        for (final ProcessKind kind : ProcessKind.values())
        {
            plan.with(kind, "node.mtu", "1408");
        }
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        cluster.network().emulator().separate(far(cluster).spec().host(), cluster.sessions().get(0).spec().tcpPort());
        connect(cluster);
        DungeonProject.deploy(cluster, release);
    }

    @Override
    public List<String> playerEndpoints(final List<String> sessionNodes)
    {
        return sessionNodes.subList(0, 1);
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        project.preparePlayers(players);
        players.timeoutNs = TimeUnit.SECONDS.toNanos(TIMEOUT_S);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        project.awaitRounds("before the cuts");
        requireAllFar(cluster, "before the cuts");
        final NetworkEmulator link = cluster.network().emulator();
        for (final int seconds : CUTS_S)
        {
            cluster.notifyPlayers();
            cluster.startPhase(FaultPhase.DURING);
            link.set("loss=1");
            Await.delay(TimeUnit.SECONDS.toMillis(seconds));
            connect(cluster);
            Await.delay(RETURN_MS);
            cluster.startPhase(FaultPhase.UNDEFINED);
            project.awaitRounds("after the cut of " + seconds + " s");
            requireAllFar(cluster, "after the cut of " + seconds + " s");
        }
        final long[] counts = link.counts();
        IneffectiveFaultException.unless(counts[1] > 0, "the link lost no packet");
        if (counts[5] > 0)
        {
            cluster.addViolation(counts[5] + " datagrams did not fit into the MTU of " + MTU);
        }
        return "the link lost " + counts[1] + " of " + counts[0] + " packets";
    }

    private static void connect(final FaultyCluster cluster)
    {
        cluster.network().emulator()
            .set("delay=" + ROUND_TRIP_MS / 2 + " loss=" + LOSS_PERCENT / 100.0 + " mtu=" + MTU);
    }

    private static void requireAllFar(final FaultyCluster cluster, final String when)
    {
        final long users = cluster.counter(far(cluster), "users");
        final long instances = cluster.counter(cluster.processes().nodes(ProcessKind.GAME).get(0), "instances");
        if (users != BOTS || instances != 0)
        {
            cluster.addViolation(
                when + ", the far region had " + users + " players, and the home region " + instances + " instances");
        }
    }

    private static LocalNode far(final FaultyCluster cluster)
    {
        return cluster.sessions().get(FAR - 1);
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
