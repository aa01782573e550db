package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.shared.Puppet;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.KnownSettings;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static io.muster.failover.operate.Operator.QUICKLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that stop, start, replace and roll nodes. */
@Tag("operators")
class NodeOperationsIT
{
    @RegisterExtension
    private static final OperatedCluster CLUSTER = new OperatedCluster().withPuppet();

    private Operator operator;

    @BeforeEach
    void findCluster()
    {
        operator = CLUSTER.operator();
    }

    private LocalCluster cluster()
    {
        return operator.cluster();
    }

    @Test
    void shouldStopAndReplaceAMasterButKeepTheQuorum() throws IOException
    {
        final JsonNode stop = new ObjectMapper().readTree(operator.run("stop master-0 --yes --json"));
        assertEquals("stop done", stop.path("kind").asText() + " " + stop.path("state").asText());
        assertTrue(stop.path("down").toString().contains("master-0"), stop::toString);
        assertFalse(cluster().node(ProcessKind.MASTER, 0).isAlive());

        operator.expectError(4, "M0322 master-0 is not ready, so master-1 must run", "stop master-1 --yes");
        operator.expectError(2, "M0323 ", "replace master-0 --yes");

        final String replaced = operator.run("replace master-0 --confirm master-0");
        assertTrue(replaced.endsWith("master-0 has copied the data of the others and is ready.\n"), replaced);
        operator.expectError(2, ErrorCode.NODE_UNKNOWN.code(), "stop game-7 --yes");
    }

    /** The hook of a supervisor works with the settings file of its node alone. */
    @Test
    void shouldPrepareTheStopOfANode()
    {
        final LocalNode leader = cluster().awaitLeader();
        final String left = leave(leader);
        assertTrue(left.matches("(master-\\d leads now.\n)+The others can do without " + leader + ".*\n"), left);
        assertNotEquals(leader.name(), cluster().awaitLeader().name());

        final LocalNode session = cluster().node(ProcessKind.SESSION, 1);
        assertEquals("Node " + session.spec().nodeId() + " is empty. Its process can stop.\n", leave(session));
        assertFalse(cluster().probe(session, "/readyz"), "it takes no players");

        operator.run("drain session-1 --spread 0s --stop --yes");
        assertFalse(cluster().node(ProcessKind.SESSION, 1).isAlive());

        operator.run("replace session-2 --by session-1 --yes");
        assertTrue(operator.processes().containsKey("session-1") && !operator.processes().containsKey("session-2"));
        assertEquals("session-2 is ready.\n", operator.run("start session-2"));
    }

    @Test
    void shouldServeAnAccountWhileWorldNodesAreDrainedReplacedAndRolled()
    {
        final HeroAccount hero = new HeroAccount(operator);
        final LocalNode first = cluster().node(ProcessKind.WORLD, 1);

        assertTrue(operator.run("drain world-1 --yes").contains("the node serves no slots"));
        Await.until(COMMAND_S, () -> first + " can stop", () -> cluster().probe(first, "/stopsafe"));
        assertTrue(operator.execute("drain world-2 --yes").hasError(ErrorCode.LAST_NODE));
        hero.earnACoin();
        operator.run("drain world-1 --cancel");
        operator.awaitReady();
        operator.run("replace world-2 --by world-1 --yes");
        operator.expectError(4, ErrorCode.NODES_NEEDED.code(), "stop world-1 --yes");
        hero.earnACoin();
        operator.run("start world-2");
        operator.run("roll world" + QUICKLY);

        assertEquals(2, hero.coins());
    }

    private String leave(final LocalNode node)
    {
        return operator.run("leave --self --config data/conf/" + node + ".conf");
    }

    @Test
    void shouldStopARollAtABuildThatDoesNotStart() throws IOException
    {
        final Path build = Files.createDirectories(operator.data().resolve("builds/broken"));
        Files.writeString(build.resolve("muster"),
            "#!/bin/sh\necho 'muster: M0106 session.limit has no value'; exit 2\n");
        Files.setPosixFilePermissions(build.resolve("muster"), PosixFilePermissions.fromString("rwxr-xr-x"));
        final Map<String, Long> before = operator.processes();

        final String error = operator.expectError(6, "M0325 ", "roll --all --build broken --yes");
        assertTrue(error.contains("(0 of " + before.size() + " done): ") && error.contains("M0106"), error);
        operator.expectError(4, ErrorCode.ROLL_UNFINISHED.code(), "roll --all --build broken --yes");
        assertEquals(before.size() - 1,
            before.entrySet().stream().filter(operator.processes().entrySet()::contains).count(), "one has changed");

        operator.run("roll --abort op-" + operator.lastRoll().id() + QUICKLY);
        cluster().nodes().forEach((node) -> assertTrue(cluster().probe(node, "/readyz"), node::name));
    }

    @Test
    void shouldKeepTheSettingsOfUpAfterACrashAndARoll()
    {
        final LocalNode game = cluster().node(ProcessKind.GAME, 1);
        final int restarts = operator.restarts(game.name());
        assertEquals("10s", setting(game, "link.newLeaderTimeout"));

        cluster().kill(game);
        Await.until(COMMAND_S, () -> "a new process of " + game, () -> operator.restarts(game.name()) > restarts);
        operator.awaitReady();
        assertEquals("10s", setting(game, "link.newLeaderTimeout"));

        operator.run("roll " + game + QUICKLY);
        assertEquals("10s", setting(game, "link.newLeaderTimeout"));
    }

    @Test
    void shouldNameAndCountTheGamesThatAnOperationEnds() throws IOException
    {
        try (TestCluster players = new TestCluster(cluster()))
        {
            final TestPlayer ada = seated(players, "Ada", Puppet.NAME);
            final TestPlayer bob = seated(players, "Bob", "lobby");
            final String forecast = ": 1 instance of puppet will end, since the game has no snapshot: ";
            final long ended = ada.player().instanceId();
            final String rolled = whilePolling(players, () -> operator.run("roll game" + QUICKLY));
            assertTrue(rolled.matches("(?s)Order: [^\n]*\ngame-\\d" + forecast + ended + "\n.*" +
                "Games: 1 ended by roll op-\\d+, [12] moved, 0 finished by themselves.*"), rolled);
            assertTrue(bob.isSeated() && !ada.isSeated());

            final long id = seated(players, "Cy", Puppet.NAME).player().instanceId();
            final int nodeId = operator.awaitApi().get("/v1/instances?where=id=" + id).at("/items/0/node").asInt();
            final String node = nodeId == ProcessKind.GAME.idOf(1) ? "game-1" : "game-2";
            final String drain = operator.runRemote("drain " + node + " --move --detach --yes");
            assertTrue(drain.contains("puppet cannot move and will stay, since the game has no snapshot"), drain);
            operator.run("drain " + node + " --cancel");
            final Operator.CommandOutput restart = whilePolling(
                players, () -> operator.execute(operator.remote("restart " + node + " --now --yes --json")));
            assertTrue(restart.err().contains(node + forecast + id), restart::toString);
            assertEquals(1, new ObjectMapper().readTree(restart.out()).path("gamesEnded").asInt(), restart::toString);
        }
    }

    private static TestPlayer seated(final TestCluster players, final String name, final String game)
    {
        final TestPlayer player = players.login(name);
        player.player().rooms().create(game);
        players.await(player::isSeated, player);
        return player;
    }

    /** Players that are not polled would lose their connections, and abandon their games. */
    private static <T> T whilePolling(final TestCluster players, final Supplier<T> command)
    {
        final CompletableFuture<T> result = CompletableFuture.supplyAsync(command);
        while (!result.isDone())
        {
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            players.await(() -> result.isDone() || System.nanoTime() - untilNs > 0);
        }
        return result.join();
    }

    private String setting(final LocalNode node, final String name)
    {
        return KnownSettings.read(cluster()).rows(true).stream()
            .filter((row) -> row.path("of").asText().equals(node.name()) && row.path("name").asText().equals(name))
            .findFirst().orElseThrow().path("value").asText();
    }
}
