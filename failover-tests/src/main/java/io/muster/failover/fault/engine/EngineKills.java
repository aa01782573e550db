package io.muster.failover.fault.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.codecs.SeatReason;
import io.muster.codecs.crash.CrashLimits;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.engine.Duellists.Duellist;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.fault.service.TwoShards;
import io.muster.failover.fault.store.StoreFault;
import io.muster.game.engine.EngineHosting;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.cluster.PageUpload;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;
import io.muster.operations.progress.WaitNotice;
import io.muster.server.project.Project;
import io.muster.server.release.Release;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Kills engine servers, their node and the leader during duels, beside servers that fail in each way. */
public final class EngineKills implements StoreFault
{
    private static final int PLAYERS = 8;
    private static final int TIMED_MATCHES = 15;
    private static final List<String> VICES = List.of("late", "hang", "crash", "flood");
    /** The end of a block, which the nodes of this plan leave free. */
    private static final int FIRST_PORT = 100;

    private final Set<ProcessHandle> seen = new HashSet<>();
    private EngineProject project;
    private Release release;
    private Cluster operator;
    private double addressMs;
    private double seatMs;

    @Override
    public String name()
    {
        return "engine-kills";
    }

    @Override
    public String description()
    {
        return "SIGKILL of engine servers, their node and the leader, beside servers that hang, crash and flood";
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
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.concat(LoseGameNode.killed().expectedLogLines().stream(), Stream.of("\\[\\w+-\\d+-\\d+] .*",
            "muster: dropped .* log lines .*", "muster: all ports of .*",
            "muster: " + ErrorCode.ENGINE_SERVER_FAILED.code() + " .*")).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.matching().storing().with(ProcessKind.GAME, EngineHosting.PORTS,
            "\"" + plan.ports().port(FIRST_PORT) + "-" + plan.ports().port(PortBlock.SIZE - 1) + "\"");
        SampleCopies.addTo(plan);
        project = EngineProject.in(plan.data().resolve("engines"));
        VICES.forEach((vice) -> project.with(vice, "{\"warm\": 1, \"startSeconds\": 20, \"healthSeconds\": 10}", vice,
            project.root().resolve("vices").toAbsolutePath().toString()));
        release = new Release(Project.of(project.root(), project.root().resolve("target"), false)
            .build("", project.root().resolve("target/engines.jar")));
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        operator = new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE);
        PageUpload.sendBuilds(operator, release.bundle, project.root(), new ProgressLine());
        release.begin(operator, "drill", Cluster.arguments()).finish((progress) -> {}).requireDone();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        try (Duellists players = new Duellists(cluster.processes().playerEndpoints(), PLAYERS, cluster::addViolation))
        {
            measure(players);
            project.write("vices", new byte[0]);
            kill(listed().filter((it) -> VICES.contains(it.path("game").asText())));

            final Duellist first = players.all.get(0);
            final Runnable killServer = () -> kill(Stream.of(serverOf(first)));
            final Runnable killNode = () -> killNode(cluster, serverOf(first).path("node").asInt());
            final Runnable killLeader = () -> TwoShards.killAndRestart(cluster, cluster.awaitLeader());
            round(cluster, players, killServer, false, SeatReason.GAME_FAILED);
            round(cluster, players, killServer, true, SeatReason.INSTANCE_ENDED);
            round(cluster, players, killLeader, false, SeatReason.INSTANCE_ENDED);
            round(cluster, players, killLeader, true, SeatReason.INSTANCE_ENDED);
            round(cluster, players, killNode, false, SeatReason.GAME_NODE_LOST);
            round(cluster, players, killNode, true, SeatReason.GAME_NODE_LOST);
            round(cluster, players, () -> {}, false, SeatReason.INSTANCE_ENDED);
            players.audit();
            checkRemains(cluster);
            return players.all.stream().mapToInt((it) -> it.results).sum() / 2 + " duels have counted once; " +
                seen.size() + " servers were seen, and none is left behind";
        }
    }

    /** Plays a duel of all players, with a fault before or after the results. @param reason of the first player. */
    private void round(final FaultyCluster cluster, final Duellists players, final Runnable fault,
        final boolean isAfterResult, final SeatReason reason)
    {
        players.match(players.all, EngineProject.DUEL);
        players.enter();
        if (isAfterResult)
        {
            players.report();
        }
        players.meanwhile(() ->
        {
            fault.run();
            cluster.awaitAllHealthy();
            return true;
        });
        final Duellist first = players.all.get(0);
        players.await("the first player has a reason", () -> reason == SeatReason.INSTANCE_ENDED ||
            first.closed != null);
        if (!isAfterResult)
        {
            players.report();
        }
        final Set<SeatReason> reasons = players.finish();
        if (first.closed != reason || !EnumSet.of(reason, SeatReason.INSTANCE_ENDED).containsAll(reasons))
        {
            cluster.addViolation("the players have " + reasons + " instead of " + reason);
        }
    }

    /** Times one match after the other, of both games in turn. Ready returns the server, so none has to start. */
    private void measure(final Duellists players)
    {
        final List<Duellist> pair = players.all.subList(0, 2);
        final Duellist first = pair.get(0);
        final long[] addressNs = new long[TIMED_MATCHES];
        final long[] seatNs = new long[TIMED_MATCHES];
        for (int i = 0; i < TIMED_MATCHES; i++)
        {
            players.match(pair, EngineProject.DUEL);
            addressNs[i] = first.addressNs - first.matchedNs;
            players.ask(first, "/muster/result", "{'teams': {'1': 0, '2': 0}, 'instance': " +
                first.player.instanceId() + "}");
            players.ask(first, "/ready", "{}");
            players.await("the duel ends", () -> pair.stream().allMatch((it) -> it.closed != null));
            players.match(pair, EngineProject.PLAIN);
            seatNs[i] = first.seatedNs - first.matchedNs;
            pair.forEach((it) -> it.player.leave(it.player.instanceId()));
            players.await("the players leave", () -> pair.stream().allMatch((it) -> it.closed != null));
        }
        addressMs = medianMs(addressNs);
        seatMs = medianMs(seatNs);
    }

    private static double medianMs(final long[] ns)
    {
        return Math.round(LongStream.of(ns).sorted().toArray()[ns.length / 2] / 1e5) / 10.0;
    }

    private Stream<JsonNode> listed()
    {
        final JsonNode items = operator.call(ClusterCall.ENGINE_SERVERS, Cluster.arguments()).path("items");
        items.forEach((it) -> ProcessHandle.of(it.path("pid").asLong()).ifPresent(seen::add));
        return items.valueStream();
    }

    private JsonNode serverOf(final Duellist player)
    {
        return listed().filter((it) -> it.path("name").asText().equals(player.server)).findFirst()
            .orElseThrow(() -> new IllegalStateException(player.server + " is not listed"));
    }

    private static void kill(final Stream<JsonNode> servers)
    {
        servers.forEach((it) -> ProcessHandle.of(it.path("pid").asLong()).ifPresent(ProcessHandle::destroyForcibly));
    }

    private void killNode(final FaultyCluster cluster, final int nodeId)
    {
        final List<JsonNode> lost = listed().filter((it) -> it.path("node").asInt() == nodeId).toList();
        final LocalNode node = cluster.processes().nodes(ProcessKind.GAME).stream()
            .filter((it) -> it.spec().nodeId() == nodeId).findFirst().orElseThrow();
        final List<ProcessHandle> children = node.process().orElseThrow().descendants().toList();
        cluster.kill(node);
        if (!Await.within(NOTICE_MS, () -> children.stream().noneMatch(EngineKills::runs) &&
            lost.stream().allMatch((it) -> PortBlock.isFree(it.path("port").asInt()) || isListed(it.path("port")))))
        {
            cluster.addViolation("a killed node has left a process or a port of " + lost);
        }
        Await.delay(TwoShards.PAUSE_MS);
        cluster.restart(node);
    }

    private boolean isListed(final JsonNode port)
    {
        return listed().anyMatch((it) -> it.path("port").equals(port));
    }

    /** A process that nobody has reaped yet has no command. */
    private static boolean runs(final ProcessHandle process)
    {
        return process.isAlive() && process.info().command().isPresent();
    }

    private void checkRemains(final FaultyCluster cluster)
    {
        if (!Await.within(NOTICE_MS, () ->
        {
            final List<JsonNode> rows = listed().toList();
            return rows.stream().allMatch((it) -> it.path("instance").asLong() == 0) &&
                seen.stream().filter(EngineKills::runs).allMatch((process) ->
                rows.stream().anyMatch((it) -> it.path("pid").asLong() == process.pid()));
        }))
        {
            cluster.addViolation("a server has outlived its instance: " + listed().toList());
        }
        final Set<String> crashed = operator.rows("crashes", "kind=engine", null, CrashLimits.CRASHES_MAX).stream()
            .map((it) -> it.path("game").asText()).collect(Collectors.toSet());
        IneffectiveFaultException.unless(crashed.containsAll(List.of(EngineProject.DUEL, "late", "hang", "crash")),
            "only these games have crashes: " + crashed);
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        json.put("matchToAddressMs", addressMs).put("matchToSeatMs", seatMs);
        return "from a match to the address: " + addressMs + " ms; to the seat of a game in Java: " + seatMs + " ms";
    }
}
