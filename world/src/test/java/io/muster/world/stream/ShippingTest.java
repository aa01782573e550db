package io.muster.world.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.Change;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.StoreSettings;
import io.muster.world.store.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ShippingTest
{
    private static final byte[] SECRET = "a secret of more than 24 bytes".getBytes(UTF_8);

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void shouldKeepLedgerEntriesAndEventsUntilTheSinkHasThem() throws IOException
    {
        final Path files = Files.createFile(folder.resolve("events"));
        final StreamSettings settings =
            new StreamSettings(Settings.of(null, Map.of("events.file.dir", files.toString())));
        try (SinkThreads stream = new SinkThreads(settings, 41, () -> 0);
            DatabaseStore store = new DatabaseStore(
                new StoreSettings(DatabaseUrl.ofFile(folder.resolve("store.db")), "", 1, Long.MAX_VALUE),
                stream.outlets(), () -> 1_000, new Counters(), warnings::add, (error) -> {}).awaitOpen())
        {
            final Write grant = new Write(7, 1, 1, 0, 0, false,
                List.of(Change.add("coins", 5, "win")));
            store.write(grant).join();
            store.write(grant).join();
            store.erase(7).join();
            store.appendEvents(List.of("{}"));
            final Shipper shipper =
                new Shipper(new FileSink(files, 41, 1, () -> 0), store::eventQueues, 1, warnings::add);

            shipper.ship();
            shipper.measure();
            assertEquals(2, shipper.status(0).waiting());
            assertTrue(shipper.status(0).isFull() && warnings.get(0).startsWith("M1000"), warnings::toString);

            Files.delete(files);
            shipper.ship();
            shipper.measure();
            final List<String> lines = Files.readAllLines(files.resolve("19700101T000000.001Z-41.jsonl"));
            final JsonNode entry = CloudEvent.JSON.readTree(lines.get(0));
            assertEquals(List.of("/muster/ledger/account/7", "5", "{}", 0L), List.of(entry.path("source").asText(),
                entry.at("/data/delta").asText(), lines.get(1), shipper.status(0).waiting()));
        }
    }

    @Test
    void shouldCutTheUnfinishedLineThatACrashHasLeft() throws IOException
    {
        final Path earlier = Files.writeString(folder.resolve("19700101T000000.000Z-41.jsonl"), "{}\n{\"ha");

        new FileSink(folder, 41, 1, () -> 5).send(List.of("{}"));

        assertEquals("{}\n", Files.readString(earlier));
    }

    @Test
    void shouldSignABatchAndFailUnlessTheWebhookConfirmsIt() throws Exception
    {
        final List<String> received = new CopyOnWriteArrayList<>();
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", (exchange) ->
        {
            received.add(exchange.getRequestHeaders().getFirst("webhook-id") + "." +
                exchange.getRequestHeaders().getFirst("webhook-timestamp") + "." +
                new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            received.add(exchange.getRequestHeaders().getFirst("webhook-signature"));
            exchange.sendResponseHeaders(received.size() == 2 ? 503 : 204, -1);
            exchange.close();
        });
        server.start();
        try
        {
            final EventSink sink = new WebhookSink(URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                List.of("whsec_" + Base64.getEncoder().encodeToString(SECRET)), () -> 9_000);
            assertThrows(IOException.class, () -> sink.send(List.of("{}", "{}")));
            sink.send(List.of("{}", "{}"));
        }
        finally
        {
            server.stop(0);
        }

        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET, "HmacSHA256"));
        assertTrue(received.get(2).endsWith(".9.[{},{}]"), received::toString);
        assertEquals("v1," + Base64.getEncoder().encodeToString(mac.doFinal(received.get(2).getBytes(UTF_8))),
            received.get(3));
    }

    @Test
    void shouldListEachTypeWithItsFieldsInTheDocs() throws IOException
    {
        final String page = Files.readString(Path.of("../docs/reference/events.md"));
        for (final EventType type : EventType.values())
        {
            final String row = "| `" + type.type() + "` | `" + String.join("`, `", type.fields()) + "` |";
            assertTrue(page.contains(row), "docs/reference/events.md lacks " + row);
        }
    }
}
