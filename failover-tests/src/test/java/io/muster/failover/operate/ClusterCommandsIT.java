package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.state.Identity;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.leader.LeaderChangeRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that read a cluster of {@code up} and change its leader, most of them in a process of their own. */
@Tag("operators")
class ClusterCommandsIT
{
    private static final Pattern MODULE =
        Pattern.compile("/([a-z-]+)/target/classes(?=:|$)|/muster-([a-z-]+)-[^/:]*\\.jar(?=:|$)");
    private static final Pattern TOOLS = Pattern.compile("picocli|jline|sbe-tool|junit|archunit|jedis");
    private static final int ENDS_S = 60;

    @RegisterExtension
    private static final OperatedCluster CLUSTER = new OperatedCluster();

    private Operator operator;
    private Path folder;

    @BeforeEach
    void findCluster()
    {
        operator = CLUSTER.operator();
        folder = operator.folder();
    }

    /** The class path of a node has no tools, tests or benchmarks, and no other kind of node. */
    @Test
    void shouldGiveEachNodeOnlyTheModulesThatItNeeds() throws IOException
    {
        for (final LocalNode node : cluster().nodes())
        {
            // ProcessHandle.Info has no arguments if they are longer than 4 KiB.
            final Path commandLine = Path.of("/proc", String.valueOf(node.process().orElseThrow().pid()), "cmdline");
            final List<String> command = List.of(Files.readString(commandLine).split("\0"));
            final String classPath = command.get(command.indexOf("-cp") + 1);
            final Set<String> modules = MODULE.matcher(classPath).results()
                .map((match) -> match.group(1) == null ? match.group(2) : match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

            assertEquals(modulesOf(node.spec().kind()), modules, classPath);
            assertFalse(TOOLS.matcher(classPath).find(), classPath);
        }
    }

    /** A node has the modules that all nodes share, and its own module. The reader of JSON is in game-api. */
    private static Set<String> modulesOf(final ProcessKind kind)
    {
        return Stream.of("codecs", "node", "game-api", kind.word()).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void shouldBeginEachLineOfTheLogsWithItsTime() throws IOException
    {
        final List<String> names = new ArrayList<>(List.of("supervisor", "admin"));
        cluster().nodes().forEach((node) -> names.add(node.name()));
        for (final String name : names)
        {
            final String log = Files.readString(folder.resolve("logs").resolve(name + ".log"));
            assertTrue(Pattern.compile("(?m)^\\d{4}-\\S+Z ready ").matcher(log).find(), log);
            assertFalse(Pattern.compile("(?m)^(muster|hint): ").matcher(log).find(), log);
        }
    }

    @Test
    void shouldRefuseToStartASecondCluster()
    {
        final String firstPort = String.valueOf(BackgroundCluster.file(operator.data()).firstPort());
        final MusterProcess second = MusterProcess.run(folder, ENDS_S, "up", "--first-port", firstPort);
        assertEquals(3, second.exitStatus(), second::text);
        assertTrue(second.err().startsWith("muster: M0203 a cluster is up in data already"), second::text);

        final MusterProcess elsewhere = MusterProcess.run(folder, ENDS_S, "up", "--first-port", firstPort, "--data",
            "other");
        assertEquals(3, elsewhere.exitStatus(), elsewhere::text);
        assertTrue(elsewhere.err().startsWith("muster: M0110 port "), elsewhere::text);
    }

    @Test
    void shouldPrintTheStatus() throws Exception
    {
        final MusterProcess table = MusterProcess.run(folder, ENDS_S, "status");
        assertEquals(0, table.exitStatus(), table::text);
        assertTrue(table.out().matches("(?s).*master-\\d leads\\.\n"), table::text);
        assertEquals(1, table.out().lines().filter((line) -> line.contains(" leader ")).count(), table::text);
        assertEquals(masterCount() - 1, table.out().lines().filter((line) -> line.contains(" follower ")).count(),
            table::text);

        final JsonNode json = new ObjectMapper().readTree(MusterProcess.run(folder, ENDS_S, "status", "--json").out());
        assertTrue(json.path("leader").asText().startsWith("master-"), json::toPrettyString);
        assertEquals(cluster().nodes().size(), json.path("nodes").size());
        for (final JsonNode node : json.path("nodes"))
        {
            assertTrue(node.path("alive").asBoolean() && node.has("status"), json::toPrettyString);
        }
    }

    @Test
    void shouldFindRecords() throws Exception
    {
        final MusterProcess nodes = MusterProcess.run(folder, ENDS_S, "find", "nodes", "--where", "kind=game up=yes",
            "--order", "load");
        assertEquals(0, nodes.exitStatus(), nodes::text);
        final List<LocalNode> games = cluster().nodes(ProcessKind.GAME);
        assertTrue(nodes.out().matches("(?s)id +kind +up +load.*\n" + games.size() + " found, by master-\\d at .*"),
            nodes::text);
        games.forEach((game) ->
            assertTrue(nodes.out().matches("(?s).*\n" + game.spec().nodeId() + " +game .*"), nodes::text));

        for (int replica = 0; replica < masterCount(); replica++)
        {
            final JsonNode json =
                new ObjectMapper().readTree(operator.run("find nodes --master " + replica + " --limit 3 --json"));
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

    @Test
    void shouldChangeTheLeader() throws Exception
    {
        final String leader = cluster().awaitLeader().name();
        final LocalNode target = operator.follower();
        final String other = target.name();

        final JsonNode result = new ObjectMapper().readTree(
            operator.promote(target, "promote " + other + " --wait 30s --timeout 2m --json --reason test --yes"));
        assertEquals(other, result.path("to").asText(), result::toString);
        assertTrue(result.path("termAfter").asLong() > result.path("termBefore").asLong(), result::toString);
        assertTrue(result.path("gapMs").asLong() > 0 && result.path("commandsLost").asInt(-1) == 0, result::toString);
        assertEquals("[]", result.path("restarted").toString());

        expectRefusal("M0302 " + other + " leads already", 4, "promote", other);
        expectRefusal("M0201 --timeout ", 2, "promote", leader, "--timeout", "0s");
        expectRefusal("M0309 ", 4, "promote", leader, "--expect-term", "0");
        expectRefusal("M0301 there is no master-7; there are master-0,", 2, "promote", "master-7");
        final MusterProcess unconfirmed = MusterProcess.run(folder, ENDS_S, "demote", "--wait", "30s");
        assertEquals(2, unconfirmed.exitStatus(), unconfirmed::text);
        assertTrue(unconfirmed.err().startsWith("muster: M0323 "), unconfirmed::text);
    }

    /** A promotion never succeeds, and never seems to, when its target does not take part. */
    @Test
    void shouldReportThatAPromotedMasterDoesNotLead() throws Exception
    {
        final LocalCluster cluster = cluster();
        final LocalNode target = operator.follower();
        operator.run("promote " + target + " --dry-run --wait 2m");
        final int restarts = operator.restarts(target.name());
        signal(target, "STOP");
        expectRefusal("M0303 " + target + " does not reply", 4, "promote", target.name());

        final LeaderChangeRequest request = LeaderChangeRequest.promote(cluster, target, "test");
        request.begin();
        final CodedException result = assertThrows(CodedException.class, request::awaitLeader);
        assertEquals(ErrorCode.ENDED_OTHERWISE, result.error());
        assertNotEquals(target.name(), cluster.awaitLeader().name());

        // Not earlier: its host restarts it within the time of the request, and then it may really lead.
        cluster.kill(target);
        awaitRestart(target, restarts + 1);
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

    @Test
    void shouldTakeASnapshot()
    {
        final MusterProcess snapshot = MusterProcess.run(folder, ENDS_S, "snapshot");
        assertEquals(0, snapshot.exitStatus(), snapshot::text);
        assertEquals(masterCount(), snapshot.out().lines().filter((line) -> line.matches("master-\\d .* ms")).count(),
            snapshot::text);
        final MusterProcess operations = MusterProcess.run(folder, ENDS_S, "find", "operations");
        assertTrue(operations.out().contains(" snapshot "), operations::text);
    }

    /** The client logs in again by itself and keeps its seat, but nobody can use its earlier key. */
    @Test
    void shouldRevokeKeys()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            final TestPlayer ada = new TestPlayer(client, "ada");
            await(client, ada::isWelcome);
            ada.player().rooms().create("lobby"); // Unlike an arena, it does not end while a slow command runs.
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

    @Test
    void shouldRestartAKilledNode()
    {
        final LocalNode killed = cluster().node(ProcessKind.GAME, 2);
        final int restarts = operator.restarts(killed.name());
        assertTrue(killed.process().orElseThrow().destroyForcibly());

        final String line = awaitRestart(killed, restarts + 1);
        assertTrue(line.startsWith("Restarts of game-2: " + (restarts + 1) + ", the last at "), line);
    }

    private static void signal(final LocalNode node, final String name) throws Exception
    {
        final String pid = String.valueOf(node.process().orElseThrow().pid());
        assertEquals(0, new ProcessBuilder("kill", "-" + name, pid).start().waitFor());
    }

    private LocalCluster cluster()
    {
        return operator.cluster();
    }

    private int masterCount()
    {
        return cluster().nodes(ProcessKind.MASTER).size();
    }

    /** Waits until a node was restarted and is healthy. Returns the line of {@code status} about its restarts. */
    private String awaitRestart(final LocalNode node, final int restarts)
    {
        Await.until(ENDS_S, () -> "a new process of " + node + "; " + BackgroundCluster.file(operator.data()),
            () -> operator.restarts(node.name()) == restarts);
        final LocalCluster cluster = cluster();
        final LocalNode restarted = cluster.node(node.spec().kind(), node.spec().number());
        cluster.awaitHealthy(restarted);

        final MusterProcess table = MusterProcess.run(folder, ENDS_S, "status");
        assertTrue(table.out().contains("\nNodes that stop are restarted.\n"), table::text);
        final int begin = table.out().indexOf("\nRestarts of " + node + ": " + restarts + ",");
        assertTrue(begin > 0, table::text);
        return table.out().substring(begin + 1).lines().findFirst().orElseThrow();
    }
}
