package io.muster.failover.fault.game;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.disk.ExpectedDiskErrors;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Takes a whole server away while players earn coins, and starts it again. Its games must resume. */
public final class LoseServer implements StoreFault
{
    /** Longer than the grace time of a player, which must not run meanwhile. */
    private static final long STOPPED_MS = 17_000;
    /** Players wait through the stop and the start, which take over a minute on a busy machine. */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(4);
    private static final long FULL_MS = 5_000;
    private static final long LEFT_MAX = 1 << 20;
    private static final Set<FaultRequirement> OWN_DISK =
        Set.of(FaultRequirement.SERVER_MOUNT, FaultRequirement.PYTHON);

    private final String name;
    private final String sentence;
    private final boolean isDurable;
    private final Set<FaultRequirement> requirements;
    private final BiConsumer<FaultyCluster, LocalNode> loss;

    private LoseServer(
        final String name,
        final String sentence,
        final boolean isDurable,
        final Set<FaultRequirement> requirements,
        final BiConsumer<FaultyCluster, LocalNode> loss)
    {
        this.name = name;
        this.sentence = sentence;
        this.isDurable = isDurable;
        this.requirements = requirements;
        this.loss = loss;
    }

    public static LoseServer stopped()
    {
        return new LoseServer("serve-restart", "a stop of a server for longer than the grace time", false, Set.of(),
            (cluster, node) ->
            {
                cluster.stop(node);
                Await.delay(STOPPED_MS);
            });
    }

    public static LoseServer killed()
    {
        return new LoseServer(
            "serve-kill", "SIGKILL of a server with durable games", true, Set.of(), FaultyCluster::kill);
    }

    public static LoseServer withoutPower()
    {
        return new LoseServer("serve-power-cut", "a power cut of a server with durable games", true, OWN_DISK,
            (cluster, node) ->
            {
                // Otherwise the process would see its disk fail before it dies.
                cluster.pause(node);
                IneffectiveFaultException.unless(cluster.cutPower(node) > 0, "no unsynced data was lost");
            });
    }

    /** The server ends by itself, unless it writes nothing but to space that it already has. */
    public static LoseServer withFullDisk()
    {
        return new LoseServer("serve-disk-full", "a full disk of a server with durable games, for five seconds", true,
            OWN_DISK, (cluster, node) ->
            {
                try
                {
                    final long left = cluster.fillDisk(node);
                    IneffectiveFaultException.unless(left < LEFT_MAX, left + " bytes were left on the disk");
                    Await.delay(FULL_MS);
                }
                finally
                {
                    cluster.freeDisk(node);
                }
                cluster.stop(node);
            });
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return sentence;
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return requirements;
    }

    @Override
    public boolean isOfServer()
    {
        return true;
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public boolean mayStopNodes()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.GAME, "game.durable", isDurable ? String.join(",", PlayerSimulation.KNOWN_GAMES) : "");
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        players.timeoutNs = PATIENCE_NS;
    }

    @Override
    public List<String> expectedLogLines()
    {
        final List<String> lines = new ArrayList<>(StoreFault.super.expectedLogLines());
        lines.add("muster: writes (in the spool from before the restart|left in the spool for the next start): \\d+");
        lines.add("muster: M1251 .* since its players have left.*");
        if (name.endsWith("disk-full"))
        {
            lines.addAll(ExpectedDiskErrors.LINES);
            lines.add(".*No space left on device.*|muster: (capturing again .*|.* can be (saved|written) again)");
        }
        return lines;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode node = cluster.processes().nodes(ProcessKind.GAME).get(0);
        IneffectiveFaultException.unless(
            Await.within(NOTICE_MS, () -> cluster.counter(node, "instances") > 1), "no games run");

        loss.accept(cluster, node);
        cluster.restartIfStopped(node);
        cluster.awaitAllHealthy();

        IneffectiveFaultException.unless(
            Await.within(NOTICE_MS, () -> cluster.counter(node, "instances_resumed_total") > 0), "no game resumed");
        return cluster.counter(node, "instances_resumed_total") + " games resumed";
    }
}
