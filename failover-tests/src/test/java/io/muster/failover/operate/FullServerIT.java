package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.request.InstanceOptions;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A server whose four places are taken. Players reconnect only while the test polls their client. */
@Tag("operators")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FullServerIT
{
    private static final int REFUSALS = 3;

    private final PortBlock ports = PortBlock.claim();
    private final Credential device = Credential.device(Credential.newDeviceSecret());
    private final List<TestPlayer> players = new ArrayList<>();
    private String options;
    private OperatedServer server;
    private Client inside;
    private Client outside;

    /** An account and two visitors have seats, and the third visitor has none. */
    @BeforeEach
    void fill(@TempDir final Path folder, final TestInfo test) throws IOException
    {
        final int reserved = test.getDisplayName().contains("WithoutReservedConnections") ? 0 : 6;
        options = "--first-port " + ports.port(0) + " --set session.connectionsMax=" + (4 + reserved) +
            " --set session.keyConnections=" + reserved + " --set master.grace=600s";
        server = new OperatedServer(folder).start(options).awaitReady();
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = server.operator.cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        inside = new Client(settings);
        outside = new Client(settings);
        players.add(new TestPlayer(inside, "Ada", (it) -> it.account().loginOrCreate(device, "Ada")));
        Stream.of("Bob", "Cem", "Dan").forEach((name) -> players.add(new TestPlayer(inside, name)));
        await(players, TestPlayer::isWelcome, inside);
        players.subList(0, 3).forEach((it) -> it.player().rooms().create("connect-four",
            InstanceOptions.DEFAULT.seats(2)));
        await(players.subList(0, 3), TestPlayer::isSeated, inside);
    }

    @AfterEach
    void close()
    {
        inside.close();
        outside.close();
        server.close();
        ports.close();
    }

    @Test
    void shouldKeepThePlacesThroughADropAndARestartUntilALogout()
    {
        final List<String> before = usersAndInstances();
        players.forEach((it) -> it.player().interrupt());
        final TestPlayer newcomer = new TestPlayer(outside, "Eve");
        expectRefused(newcomer);
        await(players, (it) -> it.player().state() == PlayerState.ATTACHED, inside, outside);
        assertEquals(before, usersAndInstances());

        server.down();
        await(players, (it) -> it.player().state() != PlayerState.ATTACHED, inside);
        server.start(options).awaitReady();
        expectRefused(newcomer);
        await(players, (it) -> it.player().state() == PlayerState.ATTACHED, inside, outside);
        assertEquals(before, usersAndInstances());

        players.get(1).player().logout();
        await(List.of(newcomer), TestPlayer::isWelcome, inside, outside);
    }

    @Test
    void shouldGiveThePlaceOfAnAccountToItsSecondDevice()
    {
        final Player first = players.get(0).player();
        final long instanceId = first.instanceId();
        first.close();
        final TestPlayer newcomer = new TestPlayer(outside, "Eve",
            (it) -> it.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "Eve"));
        expectRefused(newcomer);

        final TestPlayer second = new TestPlayer(inside, "Ada", (it) -> it.account().login(device));
        await(List.of(second), TestPlayer::isWelcome, inside, outside);
        assertEquals(instanceId, second.player().instanceId());

        second.player().logout();
        await(List.of(newcomer), TestPlayer::isWelcome, inside, outside);
        assertTrue(newcomer.player().account().isCreated());
    }

    @Test
    void shouldLetASecondDeviceTakeOverFromAConnectedOne()
    {
        final long instanceId = players.get(0).player().instanceId();
        final TestPlayer newcomer = new TestPlayer(outside, "Eve",
            (it) -> it.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "Eve"));
        await(List.of(newcomer), (it) -> it.fullRefusals() >= REFUSALS, inside, outside);

        final TestPlayer second = new TestPlayer(outside, "Ada", (it) -> it.account().login(device));

        await(List.of(second), TestPlayer::isWelcome, inside, outside);
        assertEquals(0, second.fullRefusals());
        assertEquals(instanceId, second.player().instanceId());
        await(players.subList(0, 1), (it) -> it.player().state() == PlayerState.CLOSED, inside, outside);
        assertFalse(newcomer.isWelcome());
    }

    @Test
    void shouldSendTheAlertOfAFullServerAndItsEnd() throws IOException
    {
        final List<String> posted = new CopyOnWriteArrayList<>();
        final HttpServer webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        webhook.createContext("/", (exchange) ->
        {
            final JsonNode body = JSON.readTree(exchange.getRequestBody());
            posted.add(body.path("alert").asText() + " " + body.path("state").asText());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        try
        {
            server.down();
            server.start(options + " --set server.alertWebhook=http://127.0.0.1:" + webhook.getAddress().getPort())
                .awaitReady();
            await(players, (any) -> posted.contains("MusterFull firing"), inside);
            assertTrue(server.operator.run("status").contains("Alert MusterFull: session-1"));

            players.forEach((it) -> it.player().logout());
            await(players, (any) -> posted.contains("MusterFull resolved"), inside);
            assertEquals(2, posted.stream().filter((it) -> it.startsWith("MusterFull")).count(), posted::toString);
        }
        finally
        {
            webhook.stop(0);
        }
    }

    @Test
    void shouldLetASecondDeviceTakeOverWithoutReservedConnections()
    {
        shouldLetASecondDeviceTakeOverFromAConnectedOne();
        final Credential password = Credential.name("Fay", "a long password of Fay");
        final TestPlayer newcomer = new TestPlayer(outside, "Fay", (it) -> it.account().loginOrCreate(password, "Fay"));

        await(List.of(newcomer), (it) -> it.fullRefusals() >= REFUSALS, inside, outside);

        assertEquals(1, server.operator.awaitApi().get("/v1/accounts").path("items").size());
    }

    private void expectRefused(final TestPlayer newcomer)
    {
        final int before = newcomer.fullRefusals();
        await(List.of(newcomer), (it) -> it.isWelcome() || it.fullRefusals() >= before + REFUSALS, outside);
        assertFalse(newcomer.isWelcome());
    }

    private List<String> usersAndInstances()
    {
        return players.stream().map((it) -> it.player().userId() + " in " + it.player().instanceId()).toList();
    }

    private static void await(
        final List<TestPlayer> awaited, final Predicate<TestPlayer> condition, final Client... clients)
    {
        Await.until(Operator.COMMAND_S, awaited::toString, () ->
        {
            Stream.of(clients).forEach((client) -> client.poll(System.nanoTime()));
            return awaited.stream().allMatch(condition);
        });
    }
}
