package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code muster bench play} reports every number and loses no input; with so few players their size means little. */
@Tag("benchmarks")
class BenchPlayIT
{
    private static final int ENDS_S = 400;
    private static final String NODE = "node";
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();

    @TempDir
    private Path folder;

    /** Two cores carry fewer players. On a busy machine, a round trip can outlast three heartbeats. */
    @Test
    void shouldLoseNoInputOfASaturatedServer() throws IOException
    {
        final JsonNode json = bench("--servers serve --players 4000 --warm-up 20 --seconds 15", NODE);

        assertPositive(json, "servePacketsPerSecond");
        assertEquals(0, json.get("serveInputsLost").asInt(), json::toPrettyString);
        if (Boolean.getBoolean("idle"))
        {
            assertEquals(0, json.get("serveInputsLate").asInt(), json::toPrettyString);
            assertFalse(json.get("notes").toString().contains(" lost "), json::toPrettyString);
        }
    }

    @Test
    void shouldCompareAllServersAcrossTheEndOfARound() throws IOException
    {
        final JsonNode json = run("muster,colyseus,floor", NODE, "7");

        assertPositive(json, "usPerPacket", "masterCores", "floorUsPerPacket", "ratioToFloor", "p50Ms", "p99Ms",
            "bytesPerOutput", "playerCores", "packetsPerSecond", "captureMessages");
        assertEquals(json.get("usPerPacket").asDouble(),
            json.get("sessionUsPerPacket").asDouble() + json.get("gameUsPerPacket").asDouble(), 0.01);
        assertEquals(0, json.get("inputsLost").asInt() + json.get("floorInputsLost").asInt(), json::toPrettyString);
        assertEquals(0, json.get("inputsLate").asInt() + json.get("floorInputsLate").asInt(), json::toPrettyString);

        assumeTrue(json.has("colyseusVersions"), json.get("notes")::toString);
        assertPositive(json, "colyseusUsPerPacket", "colyseusP99Ms");
        assertRatio(json, "ratioToColyseus");
        assertEquals(0, json.get("colyseusInputsLost").asInt() + json.get("colyseusInputsLate").asInt());
        assertEquals(json.get("floorBytesPerOutput").asDouble(), json.get("colyseusBytesPerOutput").asDouble(), 1);
    }

    @Test
    void shouldCompareWithAnotherBuildAndWithBun() throws IOException
    {
        final JsonNode json = run("endless,bun --tls --datagrams --baseline " + ROOT, NODE, "6");

        assertRatio(json, "endlessRatioToBaseline");
        assertEquals(0, json.get("endlessInputsLost").asInt() + json.get("endlessBaselineInputsLost").asInt());
        assertFalse(json.get("notes").toString().contains("UDP"), json::toPrettyString);

        assumeTrue(json.has("bunVersions"), json.get("notes")::toString);
        assertRatio(json, "endlessTlsRatioToBun");
        assertFalse(json.has("bunUsPerPacket"));
    }

    @ParameterizedTest
    @CsvSource({ "colyseus, gameRatioToColyseus", "bun, gameRatioToBun" })
    void shouldShowAsManyFiguresOfTheMeadowOnBothSides(final String peer, final String ratio) throws IOException
    {
        final JsonNode json = run("game," + peer + "-game", NODE, "6");

        assertPositive(json, "gameUsPerPacket", "gameP99Ms", "gameSeenPerPlayer");

        assumeTrue(json.has(peer + "Versions"), json.get("notes")::toString);
        assertRatio(json, ratio);
        assertEquals(0, json.get("gameInputsLate").asInt() + json.get(peer + "GameInputsLate").asInt());
        assertEquals(json.get("gameSeenPerPlayer").asDouble(), json.get(peer + "GameSeenPerPlayer").asDouble(), 3);
    }

    @Test
    void shouldSkipColyseusWithoutNodeJs() throws IOException
    {
        final JsonNode json = run("colyseus", folder.resolve("missing").toString(), "1");

        assertTrue(json.get("notes").get(0).asText().startsWith("Colyseus is skipped"), json::toPrettyString);
        assertFalse(json.has("colyseusUsPerPacket"));
    }

    /** The command fails unless the players of both servers decode the same mobs. */
    @Test
    void shouldCompareTheTicksOfRoomsWithManyEntities() throws IOException
    {
        final JsonNode json = bench("--entities 100,1000 --warm-up 1 --seconds 1", NODE);
        final JsonNode room = json.get("rooms").get(1);

        assertEquals(1_000, room.get("entities").asInt());
        assertPositive(room, "typedUsPerTick", "typedSentBytesPerTick", "seenPerSeat", "ratioToFirst");

        assumeTrue(json.has("colyseusVersions"), json.get("notes")::toString);
        assertPositive(room, "colyseusUsPerTick", "colyseusAllocatedBytesPerTick", "colyseusSentBytesPerTick",
            "ratioToColyseus");
    }

    @ParameterizedTest
    @ValueSource(strings = { "1000,99", "10001", "1000 --servers floor", "1000 --players 16" })
    void shouldRejectOptionsThatDoNotFitEntities(final String options)
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S, ("bench play --entities " + options).split(" "));

        assertEquals(2, bench.exitStatus(), bench::text);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "--baseline missing", "--servers endless-baseline", "--servers bun-tls", "--servers muster,game" })
    void shouldRejectServersThatCannotRun(final String options)
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S, ("bench play " + options).split(" "));

        assertEquals(2, bench.exitStatus(), bench::text);
    }

    private JsonNode run(final String servers, final String node, final String seconds) throws IOException
    {
        return bench("--players 32 --servers " + servers + " --warm-up 8 --seconds " + seconds, node);
    }

    private JsonNode bench(final String options, final String node) throws IOException
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S, Stream.concat(
            Stream.of("bench", "play", "--node", node, "--cache", "cache", "--json", "play.json"),
            Stream.of(options.split(" "))).toArray(String[]::new));

        assertEquals(0, bench.exitStatus(), bench::text);
        return new ObjectMapper().readTree(folder.resolve("play.json").toFile());
    }

    private static void assertRatio(final JsonNode json, final String key)
    {
        assertPositive(json, key + "Min");
        assertTrue(json.get(key + "Min").asDouble() <= json.get(key).asDouble() &&
            json.get(key).asDouble() <= json.get(key + "Max").asDouble(), json::toPrettyString);
    }

    private static void assertPositive(final JsonNode json, final String... keys)
    {
        for (final String key : keys)
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
    }
}
