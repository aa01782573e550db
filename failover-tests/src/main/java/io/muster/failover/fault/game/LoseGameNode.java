package io.muster.failover.fault.game;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Takes away the game node with the most players while players earn coins. The standbys must take over. */
public final class LoseGameNode implements StoreFault
{
    private static final long AWAY_MS = 3_000;
    private static final String TAKEOVERS = "takeovers_total";

    private final String name;
    private final String sentence;
    private final Set<FaultRequirement> requirements;
    private final BiConsumer<FaultyCluster, LocalNode> loss;

    private LoseGameNode(
        final String name,
        final String sentence,
        final Set<FaultRequirement> requirements,
        final BiConsumer<FaultyCluster, LocalNode> loss)
    {
        this.name = name;
        this.sentence = sentence;
        this.requirements = requirements;
        this.loss = loss;
    }

    public static LoseGameNode killed()
    {
        return new LoseGameNode("game-kill", "SIGKILL of a game node", Set.of(), FaultyCluster::kill);
    }

    public static LoseGameNode withoutPower()
    {
        return new LoseGameNode("game-power-cut", "a power cut of a game node: its spool loses what was not synced",
            Set.of(FaultRequirement.SPOOL_MOUNTS, FaultRequirement.PYTHON), (cluster, node) ->
            {
                // Otherwise the process would see its disk fail before it dies.
                cluster.pause(node);
                cluster.cutPower(node);
            });
    }

    /** The node keeps running its primaries, and returns with them. */
    public static LoseGameNode withoutCable()
    {
        return new LoseGameNode("game-cable-cut", "a game node isolated from every node",
            Set.of(FaultRequirement.NAMESPACES), (cluster, node) ->
            {
                cluster.network().isolate(node, cluster.processes().nodes());
                cluster.notifyPlayers();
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
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        players.mayLackGameNodes = true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.storing();
    }

    @Override
    public List<String> expectedLogLines()
    {
        final List<String> lines = new ArrayList<>(StoreFault.super.expectedLogLines());
        lines.add("muster: writes in the spool from before the restart: \\d+");
        return lines;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(ProcessKind.GAME);
        awaitStandbys(cluster, nodes);
        final LocalNode node = nodes.stream()
            .max(Comparator.comparingLong((it) -> cluster.counter(it, "seats_taken"))).orElseThrow();
        final List<LocalNode> others = nodes.stream().filter((it) -> it != node).toList();
        final long takeoversBefore = sum(cluster, others, TAKEOVERS);

        loss.accept(cluster, node);
        Await.delay(AWAY_MS);
        final long takeovers = sum(cluster, others, TAKEOVERS) - takeoversBefore;
        if (requirements.contains(FaultRequirement.NAMESPACES))
        {
            cluster.network().heal();
        }
        cluster.restartIfStopped(node);

        IneffectiveFaultException.unless(takeovers > 0, "no standby took over from " + node);
        return takeovers + " standbys took over from " + node;
    }

    /** Players start instances all the time, so there may be no moment at which all instances have a standby. */
    public static void awaitStandbys(final FaultyCluster cluster, final List<LocalNode> nodes)
    {
        IneffectiveFaultException.unless(
            Await.within(NOTICE_MS, () -> sum(cluster, nodes, "standbys") > 1), "the instances got no standbys");
        final Records records = new Records(new Replicas(cluster.processes(), cluster.masters()));
        final Set<Long> waiting = withoutReadyStandby(records);
        IneffectiveFaultException.unless(Await.within(NOTICE_MS, () ->
        {
            waiting.retainAll(withoutReadyStandby(records));
            return waiting.isEmpty();
        }), "the instances " + waiting + " got no standbys");
    }

    private static Set<Long> withoutReadyStandby(final Records records)
    {
        return records.all("standbys", "").stream()
            .filter((row) -> row.path("phase").asText().matches("alone|seeding"))
            .map((row) -> row.path("id").asLong()).collect(Collectors.toCollection(HashSet::new));
    }

    private static long sum(final FaultyCluster cluster, final List<LocalNode> nodes, final String counter)
    {
        return nodes.stream().mapToLong((node) -> cluster.counter(node, counter)).sum();
    }
}
