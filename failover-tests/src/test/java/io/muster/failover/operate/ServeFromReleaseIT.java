package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.sdk.Sdks;
import io.muster.game.typed.wire.Mirror;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.BuildVersion;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * This build's server continues in the frozen folders of a server of 93ca4c75, with the project {@code market}.
 * <p>
 * Ada and Bob are in a voyage of the first version, in which a move is one mile. Cyd is in a durable race of the second
 * version, in which a move is ten miles. Each game has had three moves. Ada had 100 gold and 50 gems. She has sown two
 * plots for 16 gold, has got one gold from Bob, and has offered him 5, 6 and 11 gems for 20 gold each. The northern
 * plot and the last offer were due after a day; the southern plot and the other offers wait for centuries.
 */
@Tag("upgrades")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ServeFromReleaseIT
{
    private static final Path FROZEN =
        Path.of(System.getProperty("muster.root"), "replay-tools/src/test/resources/releases/93ca4c75");

    private final PortBlock ports = PortBlock.claim();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private OperatedServer server;
    private Operator operator;
    private TestCluster players;
    private JsonNode facts;

    private record Device(Player player, Mirror mirror)
    {
        void send(final DirectBuffer input)
        {
            player.input(input, 0, input.capacity());
        }
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(players, server, ports);
    }

    @Test
    void shouldContinueAStoppedServerBeforeAndAfterTheUpgradeIsFinal() throws IOException
    {
        start("server.zip");
        final Device ada = resume("Ada");
        final Device bob = resume("Bob");
        final Device cyd = resume("Cyd");
        assertDueWorkIsDone(ada);
        accept(bob, 0);
        rollBackAndForth(ada);
        move(ada, 4);
        move(cyd, 40);
        assertEquals("Dover", ada.mirror.state().get("port"));

        finalizeUpgrade();
        server.down();
        serve();

        move(ada, 5);
        move(cyd, 50);
        assertEquals("Emden", ada.mirror.state().get("port"));
        accept(bob, 1);
        rollBackAndForth(ada);
        awaitBalances(ada, Map.of("gold", 125L, "gems", 39L, "corn", 3L));
        awaitBalances(bob, Map.of("gold", 59L, "gems", 11L));
        awaitBalances(cyd, Map.of("gold", 91L, "rye", 3L, "laps", 5L));
        players.await(() -> resultOf(ada.player.store().read("logbook", "main")).orElseThrow().text()
            .contains("\"landings\":4"));
        assertPlotsAndClaim(ada);
    }

    @Test
    void shouldResumeTheDurableGameOfAKilledServer() throws IOException
    {
        start("server-killed.zip");
        final Device cyd = resume("Cyd");
        assertDueWorkIsDone(login("Ada"));
        move(cyd, 40);

        finalizeUpgrade();

        move(cyd, 50);
        awaitBalances(cyd, Map.of("gold", 91L, "rye", 3L, "laps", 5L));
    }

    private void start(final String archive) throws IOException
    {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(FROZEN.resolve(archive))))
        {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry())
            {
                final Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                // A server refuses secrets that other users can read.
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
        facts = new ObjectMapper().readTree(folder.resolve("facts/keys.json").toFile());
        server = new OperatedServer(folder);
        operator = server.operator;
        serve();
        players = new TestCluster(operator.cluster());
    }

    private void serve()
    {
        server.start("--first-port " + ports.port(0) + " --set server.backupInterval=0s market").awaitReady();
    }

    /** Logs a player in, who must get the seat and the state that the release had shown. */
    private Device resume(final String name)
    {
        final JsonNode seat = facts.get("seats").get(name);
        final Device device = login(name);
        // The game sends a whole state when a new client acknowledges that it has none.
        players.await(device.mirror::isAckDue);
        device.send(device.mirror.ack());
        players.await(() -> device.mirror.tick() > 0);
        assertEquals(seat.get("instanceId").asLong(), device.player.instanceId());
        assertEquals(seat.get("seat").asInt(), device.player.seat());
        assertEquals(seat.get("state").asText(), device.mirror.state().toString());
        return device;
    }

    /** The tokens of the recording have expired, so the player shows the secret of its device. */
    private Device login(final String name)
    {
        final TestPlayer player = players.beginLogin(
            name, Credential.device(name.repeat(11).substring(0, 32).getBytes(StandardCharsets.US_ASCII)));
        final Mirror mirror = player.mirrorStates();
        players.await(player::isWelcome, player);
        return new Device(player.player(), mirror);
    }

    /** The timer has paid the corn, the expired offer has returned its gems, and the job has had its late run. */
    private void assertDueWorkIsDone(final Device ada)
    {
        awaitBalances(ada, Map.of("gold", 85L, "gems", 39L, "corn", 3L));
        assertPlotsAndClaim(ada);
        players.await(() -> operator.run("call farm.look {\"plot\":\"fair\"}").contains("tents"));
    }

    private void assertPlotsAndClaim(final Device ada)
    {
        assertEquals("{\"crop\":\"\",\"harvests\":1,\"earlier\":[\"corn\"],\"note\":\"by the mill\"}",
            call(ada, "look", "{\"plot\":\"north\"}"));
        assertEquals("{\"crop\":\"rye\",\"harvests\":0,\"earlier\":[],\"note\":\"by the mill\"}",
            call(ada, "look", "{\"plot\":\"south\"}"));
        final String export = operator.run("account export Ada");
        assertTrue(export.matches("(?s).*waitingWork.*south.*"), export);
        final String claim = operator.execute("call farm.deliver {\"receipt\":\"r-1\"} --account Bob").out();
        assertTrue(claim.contains("KEY_CLAIMED"), claim);
    }

    private void accept(final Device bob, final int offer)
    {
        call(bob, "accept",
            "{\"from\":\"" + facts.get("accountId") + "\",\"offer\":" + facts.get("offers").get(offer) + "}");
    }

    private void rollBackAndForth(final Device device)
    {
        awaitVersion(device, "10", "second page");
        final String withdrawn = StudioProject.versionIn(operator.run("rollback"));
        awaitVersion(device, "1", "first page");
        operator.run("deploy " + withdrawn);
        awaitVersion(device, "10", "second page");
    }

    private void awaitVersion(final Device device, final String step, final String page)
    {
        final HttpClient http = HttpClient.newHttpClient();
        final HttpRequest request =
            HttpRequest.newBuilder(URI.create(Sdks.webSocketUrl(operator.cluster()).replace("ws:", "http:"))).build();
        Await.until(Operator.COMMAND_S, () -> "the version with the " + page, () ->
            call(device, "step", "{}").equals(step) &&
            resultOf(http.sendAsync(request, HttpResponse.BodyHandlers.ofString())).body().contains(page));
    }

    private void move(final Device device, final long expectedMiles)
    {
        final Object before = device.mirror.state().get("miles");
        device.send(device.mirror.input("move", Map.of(), 0));
        players.await(() -> !before.equals(device.mirror.state().get("miles")));
        assertEquals(expectedMiles, device.mirror.state().get("miles"));
    }

    private void finalizeUpgrade()
    {
        final String before = operator.run("upgrade status");
        assertTrue(before.contains("feature level 6."), before);
        final String after = operator.run(
            "upgrade finalize " + BuildVersion.NAME + " --without-backup --confirm " + BuildVersion.NAME);
        assertTrue(after.contains("feature level " + FeatureLevel.NEWEST), after);
    }

    private void awaitBalances(final Device device, final Map<String, Long> balances)
    {
        Await.until(Operator.COMMAND_S, () -> balances + " instead of " + resultOf(device.player.store().balances()),
            () -> resultOf(device.player.store().balances()).equals(balances));
    }

    private String call(final Device device, final String method, final String arguments)
    {
        return resultOf(device.player.services().call("farm." + method, arguments));
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
