package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.codecs.SeatReason;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The admin API of a cluster of {@code up}, and the commands that use it. */
@Tag("operators")
class AdminApiIT
{
    private static final int SECONDS_MAX = 60;

    @RegisterExtension
    private static final OperatedCluster CLUSTER = new OperatedCluster();

    private Operator operator;
    private Path data;
    private AdminClient api;

    @BeforeEach
    void awaitApi()
    {
        operator = CLUSTER.operator();
        data = operator.data();
        api = operator.awaitApi();
    }

    @Test
    void shouldReadAndOperateWhilePlayersPlay()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = BackgroundCluster.find(data).playerEndpoints().stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            final TestPlayer ann = new TestPlayer(client, "ann");
            final TestPlayer bob = new TestPlayer(client, "bob");
            await(client, () -> ann.isWelcome() && bob.isWelcome(), ann, bob);
            ann.player().rooms().create("connect-four");
            await(client, ann::isSeated, ann);
            final long instanceId = ann.player().instanceId();
            bob.player().join(instanceId);
            await(client, bob::isSeated, bob);

            readAllPages(ann, bob);
            cancelTheDrainOf(client, instanceId);

            run(client, "close-instance " + instanceId + " --yes");
            await(client, () -> ann.closed() == SeatReason.CLOSED_BY_OPERATOR && !bob.isSeated(), ann, bob);
            run(client, "kick ann --yes");
            run(client, operator.remote("kick bob --yes"));
            await(client, () -> ann.player().state() == PlayerState.CLOSED &&
                bob.player().state() == PlayerState.CLOSED, ann, bob);
        }
    }

    /** Runs a command while the players of a client stay connected. */
    private String run(final Client client, final String command)
    {
        final MusterProcess run = operator.start(command);
        await(client, () -> !run.process().isAlive());
        assertEquals(0, run.exitStatus(), run::text);
        return run.out();
    }

    private static void await(final Client client, final BooleanSupplier condition, final TestPlayer... players)
    {
        Await.until(SECONDS_MAX, () -> Arrays.toString(players), () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    private JsonNode instance(final long id)
    {
        return api.get("/v1/instances?where=id=" + id).path("items").path(0);
    }

    private void readAllPages(final TestPlayer... players)
    {
        assertEquals(nodeIds(), idsOnPages("nodes", 3));
        final Set<Long> users = idsOnPages("users", 1);
        for (final TestPlayer player : players)
        {
            assertTrue(users.contains(player.player().userId()), users::toString);
        }
    }

    private Set<Long> nodeIds()
    {
        return operator.cluster().nodes().stream().map(LocalNode::spec)
            .filter((spec) -> spec.kind() != ProcessKind.MASTER).map((spec) -> (long)spec.nodeId())
            .collect(Collectors.toSet());
    }

    private Set<Long> idsOnPages(final String table, final int limit)
    {
        final Set<Long> ids = new TreeSet<>();
        JsonNode page = api.get("/v1/" + table + "?limit=" + limit);
        assertTrue(page.has("next"), page::toPrettyString);
        while (true)
        {
            assertTrue(page.path("items").size() <= limit, page::toPrettyString);
            page.path("items").forEach((item) -> assertTrue(ids.add(item.path("id").asLong()), ids::toString));
            if (!page.has("next"))
            {
                return ids;
            }
            page = api.get("/v1/" + table + "?limit=" + limit + "&after=" + page.path("next").asText());
        }
    }

    private void cancelTheDrainOf(final Client client, final long instanceId)
    {
        final String gameNode = instance(instanceId).path("node").asText();
        final JsonNode drain = begin("drain", gameNode, request().put("atDeadline", "cancel"));
        assertEquals("running", drain.path("state").asText(), drain::toPrettyString);
        awaitState(() -> "drain of " + gameNode, () -> isDraining(gameNode));
        final String status = run(client, "drain " + gameNode + " --status");
        assertTrue(status.contains("Instances that are left: " + instanceId + " (connect-four)"), status);
        final String id = drain.path("name").asText();
        api.post("/v1/operations/" + id + "/cancel", request(), newKey());
        awaitState(() -> operation(id).toPrettyString(), () -> state(id).equals("cancelled"));
        awaitState(() -> "end of the drain of " + gameNode, () -> !isDraining(gameNode));
    }

    /** Waits, since the API may read from a replica that is slightly behind. */
    private static void awaitState(final Supplier<String> description, final BooleanSupplier condition)
    {
        Await.until(SECONDS_MAX, description, condition);
    }

    private boolean isDraining(final String node)
    {
        return api.get("/v1/nodes?where=id=" + node).path("items").path(0).path("draining").asBoolean();
    }

    @Test
    void shouldChangeSettingsAndTakeASnapshot()
    {
        final String before = setting("master.grace").path("value").asText();
        final JsonNode change = begin("change-setting", "master.grace", request().put("value", "37s"));
        assertEquals("done", change.path("state").asText(), change::toPrettyString);
        awaitState(() -> setting("master.grace").toPrettyString(),
            () -> setting("master.grace").path("value").asText().equals("37s"));
        assertFalse(setting("master.grace").path("purpose").asText().isEmpty());
        begin("change-setting", "master.grace", request().put("value", before));
        assertEquals(ErrorCode.VALUE_REFUSED, assertThrows(CodedException.class,
            () -> begin("change-setting", "master.grace", request().put("value", "soon"))).error());

        final String snapshot = begin("snapshot", "", request()).path("name").asText();
        awaitState(() -> operation(snapshot).toPrettyString(), () -> state(snapshot).equals("done"));
        assertTrue(operation(snapshot).path("phase").asText().startsWith("position "));
    }

    private JsonNode setting(final String name)
    {
        final List<JsonNode> found = new ArrayList<>();
        api.get("/v1/settings").path("items").forEach((setting) ->
        {
            if (setting.path("name").asText().equals(name))
            {
                found.add(setting);
            }
        });
        assertEquals(1, found.size(), found::toString);
        return found.get(0);
    }

    @Test
    void shouldContinueAnEventStream() throws IOException, InterruptedException
    {
        final String last;
        try (Stream<String> lines = events("0"))
        {
            last = next(lines.iterator(), "id: ");
        }
        try (Stream<String> lines = events(last))
        {
            final String name = begin("snapshot", "", request()).path("name").asText();
            // Without the header, the first event would be the state before.
            final String state = next(lines.iterator(), "data: ");
            assertTrue(state.contains('"' + name + '"'), state);
            assertFalse(state.contains("\"reason\""), state);
            awaitState(() -> operation(name).toPrettyString(), () -> state(name).equals("done"));
        }
        try (Stream<String> lines = events("999999999999999999"))
        {
            assertEquals("reset", next(lines.iterator(), "event: "));
        }
    }

    private Stream<String> events(final String lastId) throws IOException, InterruptedException
    {
        final String token = Files.readString(LocalAdminApi.tokenFile(data)).strip();
        final HttpRequest request = HttpRequest.newBuilder(URI.create(api + "/v1/events?topics=operations"))
            .header("Authorization", "Bearer " + token).header("Last-Event-ID", lastId).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofLines()).body();
    }

    private static String next(final Iterator<String> lines, final String prefix)
    {
        String line = lines.next();
        while (!line.startsWith(prefix))
        {
            line = lines.next();
        }
        return line.substring(prefix.length());
    }

    @Test
    void shouldRefuseATokenThatTheCommandLineRevoked() throws IOException
    {
        final String token = operator.runRemote("token create ci --role viewer");
        final Path file = Files.createFile(operator.folder().resolve("ci.token"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, token);
        final AdminClient viewer = new AdminClient(api.toString(), file, null);
        assertEquals(nodeIds().size(), viewer.get("/v1/nodes").path("items").size());

        final String id = token.split("_")[1];
        assertEquals("Token " + id + " is revoked.\n", operator.run("token revoke " + id));
        assertEquals(ErrorCode.TOKEN_INVALID,
            assertThrows(CodedException.class, () -> viewer.get("/v1/nodes")).error());
    }

    @Test
    void shouldServeTheCommandLine()
    {
        final String leader = operator.cluster().awaitLeader().name();
        final LocalNode other = operator.follower();
        operator.expectError(2, ErrorCode.OPTION_INVALID.code(), operator.remote("demote --dry-run --yes"));
        expectOutput(leader + " leads", "status");
        final String promoted = operator.promote(other, operator.remote("promote " + other + " --yes"));
        assertTrue(promoted.contains(other + " leads."), promoted);

        final int id = operator.cluster().node(ProcessKind.SESSION, 2).spec().nodeId();
        expectOutput("node-" + id + " can be stopped", "drain " + id + " --spread 0s --yes");
        expectOutput("node-" + id + " takes players", "drain node-" + id + " --cancel");
        final String grace = setting("master.grace").path("value").asText();
        expectOutput("master.grace is now 16s.", "settings set master.grace 16s");
        expectOutput(" 16s ", "settings list");
        operator.runRemote("settings set master.grace " + grace);
        expectOutput("have a snapshot: position ", "snapshot");
        expectOutput(" promote ", "operations");
        expectOutput("op-2 ", "operation op-2 --watch");
    }

    private void expectOutput(final String part, final String command)
    {
        final String out = operator.runRemote(command);
        assertTrue(out.contains(part), out);
    }

    @Test
    void shouldControlProcessesAndRunADrill()
    {
        assertEquals("game-2 has stopped", resultOf(begin("stop", "game-2", request().put("graceMs", 1_000))));
        assertEquals(ErrorCode.NODES_NEEDED,
            assertThrows(CodedException.class, () -> begin("restart", "game-1", request())).error());
        assertEquals("game-2 is ready", resultOf(begin("start", "game-2", request())));

        final ObjectNode roll = request().put("kind", "roll").put("target", "game-1").put("build", "default");
        final String key = newKey();
        final JsonNode begun = api.post("/v1/operations", roll, key);
        assertEquals("1 of 1 nodes restarted", resultOf(begun));
        assertEquals(begun.path("id"), api.post("/v1/operations", roll, key).path("id"));

        final String leader = operator.cluster().awaitLeader().name();
        final int restarts = operator.restarts(leader);
        final String verdict = resultOf(begin("drill", leader, request()));
        assertTrue(verdict.matches("ok: [1-9]\\d* acknowledged, 0 lost, .*"), verdict);
        assertEquals(restarts + 1, operator.restarts(leader));
    }

    private String resultOf(final JsonNode begun)
    {
        return new OperationClient(operator.cluster())
            .awaitEnd(new Operation((ObjectNode)begun), (running) -> {}).requireDone().text("phase");
    }

    @Test
    void shouldRestartItsProcess()
    {
        final int restarts = operator.restarts("admin");
        assertTrue(BackgroundCluster.file(data).node("admin").process().orElseThrow().destroyForcibly());
        Await.until(SECONDS_MAX, () -> "a new process of the admin API",
            () -> operator.restarts("admin") == restarts + 1);
        operator.awaitApi();
    }

    private JsonNode begin(final String kind, final String target, final ObjectNode options)
    {
        return api.post("/v1/operations", options.put("kind", kind).put("target", target), newKey());
    }

    private static ObjectNode request()
    {
        return JsonNodeFactory.instance.objectNode();
    }

    private static String newKey()
    {
        return UUID.randomUUID().toString();
    }

    private JsonNode operation(final String id)
    {
        return api.get("/v1/operations/" + id);
    }

    private String state(final String id)
    {
        return operation(id).path("state").asText();
    }
}
