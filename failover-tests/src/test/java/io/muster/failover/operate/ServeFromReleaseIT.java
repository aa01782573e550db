package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.node.TestCluster;
import io.muster.failover.sdk.Sdks;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * This build's server continues in the frozen folders of the releases' servers, with the project {@code market}.
 * <p>
 * Ada and Bob are in a voyage of the first version, in which a move is one mile. Cyd is in a durable race of the second
 * version, in which a move is ten miles. Each game has had three moves. Ada had 100 gold and 50 gems. She has sown two
 * plots for 16 gold, has got one gold from Bob, and has offered him 5, 6 and 11 gems for 20 gold each. The northern
 * plot and the last offer were due after a day; the southern plot and the other offers wait for centuries.
 * <p>
 * The folders of 92ab0af9 have further games, each of which has removed a player: the saved {@code inn}, and the
 * durable {@code duel} and {@code dice}. Those of Dan, Fay and Gil were compiled without the edition, and the typed
 * ones have format 1. {@code facts/next.json} has what the release showed after one more move in each game.
 */
@Tag("upgrades")
@Tag("server")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ServeFromReleaseIT extends OnFrozenFolder
{
    /** The players that have created the further games. Hal and Ian exist only on the server of level 7. */
    private static final Set<String> HOSTS = Set.of("Dan", "Fay", "Gil", "Hal", "Ian");
    private static final Set<String> DURABLE_GAMES = Set.of("duel", "dice");

    @ParameterizedTest
    @CsvSource({ "93ca4c75/server.zip, 6", "92ab0af9/server.zip, 7" })
    void shouldContinueAStoppedServerBeforeAndAfterTheUpgradeIsFinal(final String archive, final int level)
        throws IOException
    {
        start(archive);
        final Device ada = resume("Ada");
        final Device bob = resume("Bob");
        final Device cyd = resume("Cyd");
        assertDueWorkIsDone(ada);
        accept(bob, 0);
        rollBackAndForth(ada);
        move(ada, 4);
        move(cyd, 40);
        assertEquals("Dover", ada.mirror().state().get("port"));

        finalizeUpgrade(level);
        server.down();
        serve();

        move(ada, 5);
        move(cyd, 50);
        assertEquals("Emden", ada.mirror().state().get("port"));
        accept(bob, 1);
        rollBackAndForth(ada);
        awaitBalances(ada, Map.of("gold", 125L, "gems", 39L, "corn", 3L));
        awaitBalances(bob, Map.of("gold", 59L, "gems", 11L));
        awaitBalances(cyd, Map.of("gold", 91L, "rye", 3L, "laps", 5L));
        players.await(() -> resultOf(ada.player().store().read("logbook", "main")).orElseThrow().text()
            .contains("\"landings\":4"));
        assertPlotsAndClaim(ada);
    }

    @ParameterizedTest
    @CsvSource({ "93ca4c75/server-killed.zip, 6", "92ab0af9/server-killed.zip, 7" })
    void shouldResumeTheDurableGameOfAKilledServer(final String archive, final int level) throws IOException
    {
        start(archive);
        final Device cyd = resume("Cyd");
        assertDueWorkIsDone(login("Ada"));
        move(cyd, 40);

        finalizeUpgrade(level);

        move(cyd, 50);
        awaitBalances(cyd, Map.of("gold", 91L, "rye", 3L, "laps", 5L));
    }

    /** The second start resumes what this build has saved of the old games, at the newest level. */
    @ParameterizedTest
    @CsvSource({ "server, 7", "server-killed, 7", "unfinalized, 6", "unfinalized-killed, 6" })
    void shouldContinueEachGameByTheRulesOfItsBeginning(final String name, final int level) throws IOException
    {
        start("92ab0af9/" + name + ".zip");
        final JsonNode next = new ObjectMapper().readTree(folder.resolve("facts/next.json").toFile());
        final Map<String, Device> devices = new TreeMap<>();
        next.propertyStream().map(Map.Entry::getKey)
            .filter((player) -> !name.endsWith("killed") || DURABLE_GAMES.contains(gameOf(player)))
            .forEach((player) -> devices.put(player, resume(player)));

        finalizeUpgrade(level);
        server.down();
        serve();
        HOSTS.stream().filter(devices::containsKey).map(devices::get).forEach((host) -> host.send(
            host.mirror() == null ? new UnsafeBuffer(new byte[]{ 'r' }) : host.mirror().input("move", Map.of(), 0)));

        devices.forEach((player, device) ->
        {
            players.await(() -> !device.state().equals(facts.get("seats").get(player).get("state").asText()));
            assertEquals(next.get(player).asText(), device.state(), player);
        });
        // Fay's game saves a number beyond its @Range, which had no effect without the edition.
        awaitBalances(devices.get("Fay"), Map.of("gold", 100L, "coins", 3L));
        final String documents = operator.run("account export Fay");
        assertTrue(documents.contains("drinks\\\":3"), documents);
    }

    /** Kim has bought three swords for 10 gold each. A failed question holds 25 gold in escrow. */
    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldKeepSharedOwnersEscrowAndFailedWork(final boolean isRestored) throws IOException
    {
        unpack("92ab0af9/server.zip");
        if (isRestored)
        {
            restore();
        }
        serveAndConnect();
        final Device kim = login("Kim");
        finalizeUpgrade(7);

        assertEquals("3", resultOf(kim.player().services().call("stall.buy", "{\"stall\":1}")));
        assertEquals("[\"2\",\"1\"]", resultOf(kim.player().services().call("stall.cheapest", "{}")));
        awaitBalances(kim, Map.of("gold", 35L));
        final JsonNode work = new ObjectMapper().readTree(operator.run("work list Kim --json")).get("items");
        assertEquals(List.of("Grind", "Pledge"), work.findValuesAsText("name").stream().sorted().toList());
        work.forEach((item) -> operator.run("work cancel Kim " + item.get("id").asText()));
        awaitBalances(kim, Map.of("gold", 60L));
    }

    /** Kim has deposited three of five relics, which are not tradable, while the server was not strict. */
    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldLetAGuildWithdrawItsOldDepositsAfterTheConversion(final boolean isRestored) throws IOException
    {
        unpack("92ab0af9/unfinalized.zip");
        if (isRestored)
        {
            restore();
        }
        serveAndConnect();
        finalizeUpgrade(6);

        assertWithdrawsRelics(3, Map.of("gold", 100L, "relic", 5L));
    }

    private void start(final String archive) throws IOException
    {
        unpack(archive);
        serveAndConnect();
    }

    /** Replaces the data by their backup, as on a new machine. */
    private void restore() throws IOException
    {
        FileTrees.delete(operator.data());
        try (Stream<Path> backups = Files.list(folder.resolve("backups")))
        {
            operator.run("restore " + folder.relativize(backups.filter(Files::isDirectory).findFirst().orElseThrow()) +
                " --into data --members 0=127.0.0.1:" + ports.port(0));
        }
    }

    private void serveAndConnect()
    {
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
        if (device.mirror() != null)
        {
            // The game sends a whole state when a new client acknowledges that it has none.
            players.await(device.mirror()::isAckDue, device.received());
            device.send(device.mirror().ack());
        }
        players.await(() -> device.mirror() == null ? !device.state().isEmpty() : device.mirror().tick() > 0);
        assertEquals(seat.get("instanceId").asLong(), device.player().instanceId());
        assertEquals(seat.get("seat").asInt(), device.player().seat());
        assertEquals(seat.get("state").asText(), device.state());
        return device;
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
        // The second version of 92ab0af9 begins to check the @Range of Fay's document.
        operator.run("deploy " + withdrawn + (gameOf("Fay").isEmpty() ? "" : " --force"));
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
        final Object before = device.mirror().state().get("miles");
        device.send(device.mirror().input("move", Map.of(), 0));
        players.await(() -> !before.equals(device.mirror().state().get("miles")));
        assertEquals(expectedMiles, device.mirror().state().get("miles"));
    }

    private String call(final Device device, final String method, final String arguments)
    {
        return resultOf(device.player().services().call("farm." + method, arguments));
    }
}
