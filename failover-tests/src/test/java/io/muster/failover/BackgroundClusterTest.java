package io.muster.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.simulation.load.ResponseKind;
import io.muster.client.state.Identity;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.PortBlock;
import io.muster.console.local.ProcessKind;
import io.muster.console.operate.leader.LeaderChangeRequest;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * {@code up}, {@code status}, {@code find}, {@code bots} and {@code down}, in one test, since each start takes seconds.
 */
@Tag("alone")
class BackgroundClusterTest
{
    private static final Map<ProcessKind, List<String>> MODULES = Map.of(
        ProcessKind.MASTER, List.of("codecs", "master", "node"),
        ProcessKind.SESSION, List.of("codecs", "node", "session"),
        ProcessKind.MATCH, List.of("codecs", "match", "node"),
        ProcessKind.GAME, List.of("codecs", "game", "game-api", "node"));
    private static final Pattern MODULE =
        Pattern.compile("/([a-z-]+)/target/classes(?=:|$)|/muster-([a-z-]+)-[^/:]*\\.jar(?=:|$)");
    private static final Pattern TOOLS = Pattern.compile("picocli|jline|sbe-tool|junit|archunit|h2|jedis|cqengine");
    private static final int UP_S = 180;
    private static final int ENDS_S = 60;
    private static final int SUSPENDED_MS = 12_000;

    @TempDir
    private Path folder;
    private PortBlock ports;
    private String firstPort;

    @BeforeEach
    void claimPorts()
    {
        ports = PortBlock.claim();
        firstPort = String.valueOf(ports.port(0));
    }

    @AfterEach
    void stop()
    {
        MusterProcess.run(folder, ENDS_S, "down");
        ports.close();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // Starts dozens of commands, one after another.
    void shouldStartServePlayersAndStop() throws Exception
    {
        final MusterProcess up = MusterProcess.run(folder, UP_S, "up", "--first-port", firstPort);
        assertEquals(0, up.exitStatus(), up::text);
        assertTrue(up.out().contains("Ready after "), up::text);

        shouldGiveEachNodeOnlyTheModulesThatItNeeds();
        shouldRefuseToStartASecondCluster();
        shouldPrintTheStatus();
        shouldFindRecords();
        shouldServePlayers();
        shouldReplayTheirCaptureAsLoad();
        shouldRevokeKeys();
        shouldChangeTheLeader();
        shouldTakeASnapshot();
        shouldRestartAKilledNode();
        shouldRestartASuspendedNode();
        shouldReportThatAPromotedMasterDoesNotLead();

        final MusterProcess down = MusterProcess.run(folder, ENDS_S, "down");
        assertEquals("9 nodes stopped.\n", down.out(), down::text);
        assertEquals(3, MusterProcess.run(folder, ENDS_S, "down").exitStatus());
    }

    /** The class path of a node has no tools, tests or benchmarks, and no other kind of node. */
    private void shouldGiveEachNodeOnlyTheModulesThatItNeeds() throws IOException
    {
        for (final LocalNode node : BackgroundCluster.find(folder.resolve("data")).nodes())
        {
            // ProcessHandle.Info has no arguments if they are longer than 4 KiB.
            final Path commandLine = Path.of("/proc", String.valueOf(node.process().orElseThrow().pid()), "cmdline");
            final List<String> command = List.of(Files.readString(commandLine).split("\0"));
            final String classPath = command.get(command.indexOf("-cp") + 1);
            final Set<String> modules = MODULE.matcher(classPath).results()
                .map((match) -> match.group(1) == null ? match.group(2) : match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

            assertEquals(new TreeSet<>(MODULES.get(node.spec().kind())), modules, classPath);
            assertFalse(TOOLS.matcher(classPath).find(), classPath);
        }
    }

    private void shouldRefuseToStartASecondCluster()
    {
        final MusterProcess second = MusterProcess.run(folder, ENDS_S, "up", "--first-port", firstPort);
        assertEquals(3, second.exitStatus(), second::text);
        assertTrue(second.err().startsWith("muster: M0203 a cluster is up in data already"), second::text);

        final MusterProcess elsewhere = MusterProcess.run(folder, ENDS_S, "up", "--first-port", firstPort, "--data",
            "other");
        assertEquals(3, elsewhere.exitStatus(), elsewhere::text);
        assertTrue(elsewhere.err().startsWith("muster: M0110 port "), elsewhere::text);
    }

    private void shouldPrintTheStatus() throws Exception
    {
        final MusterProcess table = MusterProcess.run(folder, ENDS_S, "status");
        assertEquals(0, table.exitStatus(), table::text);
        assertTrue(table.out().matches("(?s).*master-\\d leads\\.\n"), table::text);
        assertEquals(1, table.out().lines().filter((line) -> line.contains(" leader ")).count(), table::text);
        assertEquals(2, table.out().lines().filter((line) -> line.contains(" follower ")).count(), table::text);

        final JsonNode json = new ObjectMapper().readTree(MusterProcess.run(folder, ENDS_S, "status", "--json").out());
        assertTrue(json.path("leader").asText().startsWith("master-"), json::toPrettyString);
        assertEquals(9, json.path("nodes").size());
        for (final JsonNode node : json.path("nodes"))
        {
            assertTrue(node.path("alive").asBoolean() && node.has("status"), json::toPrettyString);
        }
    }

    private void shouldFindRecords() throws Exception
    {
        final MusterProcess nodes = MusterProcess.run(folder, ENDS_S, "find", "nodes", "--where", "kind=game up=yes",
            "--order", "load");
        assertEquals(0, nodes.exitStatus(), nodes::text);
        assertTrue(nodes.out().matches("(?s)id +kind +up +load.*\n2[12] +game .*\n2 found, by master-\\d at .*"),
            nodes::text);

        for (int replica = 0; replica < 3; replica++)
        {
            final JsonNode json = new ObjectMapper().readTree(MusterProcess.run(
                folder, ENDS_S, "find", "nodes", "--master", String.valueOf(replica), "--limit", "3", "--json").out());
            assertEquals("master-" + replica, json.path("answeredBy").asText(), json::toPrettyString);
            assertTrue(json.path("found").size() == 3 && json.path("hasMore").asBoolean(), json::toPrettyString);
        }

        final MusterProcess explained = MusterProcess.run(
            folder, ENDS_S, "find", "instances", "--where", "type=arena hall=small tag=fresh", "--explain");
        assertEquals("instances: ", explained.out().substring(0, 11), explained::text);

        final MusterProcess refused = MusterProcess.run(folder, ENDS_S, "find", "users", "--where", "colour=red");
        assertEquals(2, refused.exitStatus(), refused::text);
        assertTrue(refused.err().startsWith("muster: M0221 FIELD_UNKNOWN: there is no such field"), refused::text);

        final MusterProcess noTable = MusterProcess.run(folder, ENDS_S, "find", "user");
        assertEquals(2, noTable.exitStatus(), noTable::text);
        assertTrue(noTable.err().startsWith(
            "muster: M0221 TABLE_UNKNOWN: there is no such table; did you mean users? There are "), noTable::text);
    }

    private void shouldServePlayers() throws Exception
    {
        final MusterProcess bots = MusterProcess.run(folder, ENDS_S,
            "bots", "--players", "20", "--seconds", "5", "--game", "connect-four", "--json", "bots.json");
        assertEquals(0, bots.exitStatus(), bots::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bots.json").toFile());
        assertTrue(json.path("gamesFinished").asLong() > 0, json::toPrettyString);
    }

    private void shouldReplayTheirCaptureAsLoad()
    {
        final MusterProcess bots = MusterProcess.run(folder, ENDS_S,
            "bots", "--from-capture", "data/session-1,data/session-2", "--speed", "4", "--report", "replay.html");
        assertEquals(0, bots.exitStatus(), bots::text);
        final LoadRun run = ReportPage.read(folder.resolve("replay.html")).get(0);
        assertEquals(20, run.total(LoadSource::players));
        assertTrue(run.timeline().total().histogramUs(ResponseKind.INPUT).getTotalCount() > 0, bots::text);
    }

    private void shouldChangeTheLeader() throws Exception
    {
        final String leader = cluster().awaitLeader().name();
        final String other = leader.equals("master-0") ? "master-1" : "master-0";

        final MusterProcess promote = changeLeader("promote", other, "--wait", "30s", "--json", "--reason", "test");
        assertEquals(0, promote.exitStatus(), promote::text);
        final JsonNode result = new ObjectMapper().readTree(promote.out());
        assertEquals(other, result.path("to").asText(), promote::text);
        assertTrue(result.path("termAfter").asLong() > result.path("termBefore").asLong(), promote::text);
        assertTrue(result.path("gapMs").asLong() > 0 && result.path("commandsLost").asInt(-1) == 0, promote::text);

        expectRefusal("M0302 " + other + " leads already", 4, "promote", other);
        expectRefusal("M0309 ", 4, "promote", leader, "--expect-term", "0");
        expectRefusal("M0301 there is no master-7; there are master-0,", 2, "promote", "master-7");
        final MusterProcess unconfirmed = MusterProcess.run(folder, ENDS_S, "demote", "--wait", "30s");
        assertEquals(2, unconfirmed.exitStatus(), unconfirmed::text);
        assertTrue(unconfirmed.err().startsWith("muster: M0323 "), unconfirmed::text);
    }

    /** A promotion never succeeds, and never seems to, when its target does not take part. */
    private void shouldReportThatAPromotedMasterDoesNotLead() throws Exception
    {
        final LocalCluster cluster = cluster();
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode target = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((master) -> !master.equals(leader)).reduce((first, last) -> last).orElseThrow();
        signal(target, "STOP");
        expectRefusal("M0303 " + target + " does not reply", 4, "promote", target.name());

        final LeaderChangeRequest request = LeaderChangeRequest.promote(cluster, target, "test");
        request.begin();
        final CodedException result = assertThrows(CodedException.class, request::awaitLeader);
        assertEquals(ErrorCode.ENDED_OTHERWISE, result.error());
        assertNotEquals(target, cluster.awaitLeader());

        // Not earlier: its host restarts it within the time of the request, and then it may really lead.
        cluster.kill(target);
        assertTrue(restartsOf(target).startsWith("\nRestarts of " + target + ": 1,"));
    }

    private MusterProcess changeLeader(final String... arguments)
    {
        return MusterProcess.run(folder, ENDS_S,
            Stream.concat(Stream.of(arguments), Stream.of("--yes")).toArray(String[]::new));
    }

    private void expectRefusal(final String sentence, final int exitStatus, final String... arguments)
    {
        final MusterProcess refused = changeLeader(arguments);
        assertEquals(exitStatus, refused.exitStatus(), refused::text);
        assertTrue(refused.err().startsWith("muster: " + sentence), refused::text);
    }

    private void shouldTakeASnapshot()
    {
        final MusterProcess snapshot = MusterProcess.run(folder, ENDS_S, "snapshot");
        assertEquals(0, snapshot.exitStatus(), snapshot::text);
        assertEquals(3, snapshot.out().lines().filter((line) -> line.matches("master-\\d .* ms")).count(),
            snapshot::text);
        final MusterProcess operations = MusterProcess.run(folder, ENDS_S, "find", "operations");
        assertTrue(operations.out().contains(" snapshot "), operations::text);
    }

    /** The client logs in again by itself and keeps its seat, but nobody can use its earlier key. */
    private void shouldRevokeKeys()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            final TestPlayer ada = new TestPlayer(client, "ada");
            await(client, ada::isWelcome);
            ada.player().create("lobby", 0); // Unlike an arena, it does not end while a slow command runs.
            await(client, ada::isSeated);
            final long userId = ada.player().userId();
            final long instanceId = ada.player().instanceId();
            final String key = client.identity(ada.player()).key();

            final MusterProcess revoke = run(client, "users", "revoke", "ada");
            assertEquals("The keys of ada are revoked, and it was disconnected.\n", revoke.out(), revoke::text);
            await(client, () -> ada.disconnections() >= 1 && ada.player().state() == PlayerState.ATTACHED);
            assertEquals(userId, ada.player().userId());
            assertEquals(instanceId, ada.player().instanceId());
            assertNotEquals(key, client.identity(ada.player()).key());

            final TestPlayer thief = new TestPlayer(client, new Identity("ada", 7, key));
            await(client, () -> thief.player().state() == PlayerState.CLOSED);
            assertEquals(PlayerState.ATTACHED, ada.player().state());

            final MusterProcess close = run(client, "users", "revoke", "ada", "--client-id");
            assertEquals(
                "The keys and the clientId of ada are revoked, and it was disconnected.\n", close.out(), close::text);
            await(client, () -> ada.player().state() == PlayerState.CLOSED);
        }
        assertEquals("The keys of all users are revoked.\n",
            MusterProcess.run(folder, ENDS_S, "users", "revoke", "--all").out());
        final MusterProcess unknown = MusterProcess.run(folder, ENDS_S, "users", "revoke", "nobody");
        assertTrue(unknown.err().startsWith("muster: M0374 there is no user nobody"), unknown::text);
    }

    /** Runs a command while the players of a client stay connected. */
    private MusterProcess run(final Client client, final String... arguments)
    {
        final MusterProcess run = MusterProcess.start(folder, arguments);
        await(client, () -> !run.process().isAlive());
        return run;
    }

    private static void await(final Client client, final BooleanSupplier condition)
    {
        Await.until(ENDS_S, () -> "the players", () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    private void shouldRestartAKilledNode()
    {
        final LocalNode killed = cluster().node(ProcessKind.GAME, 2);
        assertTrue(killed.process().orElseThrow().destroyForcibly());

        assertTrue(restartsOf(killed).startsWith("\nRestarts of game-2: 1, the last at "));
    }

    /** The clients of Aeron in a process do not survive this. */
    private void shouldRestartASuspendedNode() throws Exception
    {
        final LocalNode suspended = cluster().node(ProcessKind.SESSION, 1);
        signal(suspended, "STOP");
        Await.delay(SUSPENDED_MS);
        signal(suspended, "CONT");

        assertTrue(restartsOf(suspended).contains(" after M0121 the process was suspended for 1"));
    }

    private static void signal(final LocalNode node, final String name) throws Exception
    {
        final String pid = String.valueOf(node.process().orElseThrow().pid());
        assertEquals(0, new ProcessBuilder("kill", "-" + name, pid).start().waitFor());
    }

    private LocalCluster cluster()
    {
        return BackgroundCluster.find(folder.resolve("data"));
    }

    /** Waits until a node was restarted and is healthy. Returns what {@code status} shows from its restarts on. */
    private String restartsOf(final LocalNode node)
    {
        final Path data = folder.resolve("data");
        Await.until(ENDS_S, () -> "a new process of " + node + "; " + BackgroundCluster.file(data),
            () -> BackgroundCluster.file(data).node(node.name()).restarts() == 1);
        final LocalCluster cluster = cluster();
        final LocalNode restarted = cluster.node(node.spec().kind(), node.spec().number());
        cluster.awaitHealthy(restarted);

        final MusterProcess table = MusterProcess.run(folder, ENDS_S, "status");
        assertTrue(table.out().contains("\nNodes that stop are restarted.\n"), table::text);
        final int begin = table.out().indexOf("\nRestarts of " + node + ": 1,");
        assertTrue(begin > 0, table::text);
        return table.out().substring(begin);
    }
}
