package io.muster.game.host;

import io.aeron.CommonContext;
import io.muster.node.error.CodedException;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameNodeTest
{
    private static final String TOKEN = "t".repeat(32);

    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    @Test
    void shouldStartWithoutAMasterAndServeItsStatusPage() throws Exception
    {
        final int statusPort = freeTcpPort();
        final GameNode node = new GameNode(settings(Map.of("node.statusPort", Integer.toString(statusPort))));
        try
        {
            final String ready = node.start(failure::set);
            final String types = "arena,connect-four,hero-hall,lobby,realm,typed-arena";
            assertTrue(ready.matches("game 3 play=127.0.0.1:\\d+ types=" + types), ready);
            assertEquals("not ready: not registered at the master yet\n", get(statusPort, "/readyz").body());
            assertEquals("live\n", get(statusPort, "/livez").body());
            assertEquals("safe\n", get(statusPort, "/stopsafe").body());

            final String status = get(statusPort, "/status").body();
            for (final String name : new String[]{ "\"game_types\":\"" + types + "\"", "\"instances\":0",
                "\"game_seats\":\"arena=", ",connect-four=2-2,",
                "\"worker_1_tick_late_p99_us\"", "\"registered\":0", "\"ticks_skipped_total\":" })
            {
                assertTrue(status.contains(name), name + " is not in " + status);
            }
        }
        finally
        {
            node.close();
        }
        assertNull(failure.get());
    }

    @Test
    void shouldKeepTheSpoolOfAnEarlierProcessAndServeItsPages(@TempDir final Path directory) throws Exception
    {
        final Path spool = directory.resolve("spool");
        try (StoreFixture earlier = new StoreFixture(spool, StoreFixture.STORE_ID))
        {
            earlier.seat(5, 100);
        }
        final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), TOKEN);
        final int port = freeTcpPort();
        try (GameNode node = new GameNode(settings(Map.of("node.statusPort", Integer.toString(port),
            "node.statusTokenFile", token.toString(), "game.spoolDir", spool.toString(), "game.types", "lobby"))))
        {
            node.start(failure::set);

            assertEquals(1, node.counters().value("spool_writes"));
            assertEquals("[]", post(port, "/store/parked").body());
            assertEquals("[]", post(port, "/store/skip?owner=5").body());
            assertEquals(400, post(port, "/store/retry?owner=ada").statusCode());
        }
        try (StoreFixture later = new StoreFixture(spool, StoreFixture.STORE_ID))
        {
            assertEquals(1, later.serve().size());
        }
        assertNull(failure.get());
    }

    @Test
    void shouldRejectInvalidSettings()
    {
        final List<Map<String, String>> invalid = List.of(
            Map.of("game.types", "chess"),
            Map.of("game.workers", "0"),
            Map.of("game.packetRing", "100000"),
            Map.of("game.outputsMax", "1k"),
            Map.of("game.linger", "soon"));
        for (final Map<String, String> values : invalid)
        {
            assertThrows(CodedException.class, () -> new GameNode(settings(values)), values.toString());
        }
    }

    @Test
    void shouldDescribeAllSettingsAndRejectUnknownOnes()
    {
        final Settings settings = settings(Map.of());
        new GameNode(settings);
        settings.validate();
        assertTrue(settings.toText().contains("game.linger = 20s"));

        final Settings misspelt = settings(Map.of("game.worker", "1"));
        new GameNode(misspelt);
        assertTrue(assertThrows(CodedException.class, misspelt::validate).getMessage().contains("game.workers"));
    }

    private static Settings settings(final Map<String, String> overrides)
    {
        final Map<String, String> all = new HashMap<>(overrides);
        all.put("node.id", "3");
        all.put("node.aeronDir", CommonContext.generateRandomDirName());
        all.put("master.members", "0=127.0.0.1:" + Preflight.resolveUdpPort("127.0.0.1", 0));
        return Settings.of(null, all);
    }

    private static HttpResponse<String> get(final int port, final String path) throws Exception
    {
        return HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(final int port, final String path) throws Exception
    {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Authorization", "Bearer " + TOKEN).POST(HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString());
    }

    private static int freeTcpPort() throws Exception
    {
        try (ServerSocket socket = new ServerSocket(0))
        {
            return socket.getLocalPort();
        }
    }
}
