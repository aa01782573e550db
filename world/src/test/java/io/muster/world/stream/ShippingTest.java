package io.muster.world.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.Change;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.EventOutlets;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.StoreSettings;
import io.muster.world.store.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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
        final HttpServer server = serve((exchange) ->
        {
            received.add(exchange.getRequestHeaders().getFirst("webhook-id") + "." +
                exchange.getRequestHeaders().getFirst("webhook-timestamp") + "." +
                new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            received.add(exchange.getRequestHeaders().getFirst("webhook-signature"));
            exchange.sendResponseHeaders(received.size() == 2 ? 503 : 204, -1);
            exchange.close();
        });
        try
        {
            final EventSink sink = new WebhookSink(URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                List.of("whsec_" + Base64.getEncoder().encodeToString(SECRET)), 1 << 20, () -> 9_000);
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
    void shouldSendNothingBeforeTheTimeThatTheWebhookNames() throws Exception
    {
        final AtomicLong nowMs = new AtomicLong();
        final List<Long> timesMs = new CopyOnWriteArrayList<>();
        final HttpServer server = serve((exchange) ->
        {
            timesMs.add(nowMs.get());
            exchange.getResponseHeaders().add("Retry-After", timesMs.size() == 1 ? "20" : "999999");
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        try
        {
            final EventSink sink = new WebhookSink(URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                List.of(Base64.getEncoder().encodeToString(SECRET)), 1 << 20, nowMs::get);
            for (; nowMs.get() < 4_000_000; nowMs.addAndGet(5_000))
            {
                assertThrows(IOException.class, () -> sink.send(List.of("{}")));
            }
        }
        finally
        {
            server.stop(0);
        }

        assertEquals(List.of(0L, 20_000L, 3_620_000L), timesMs);
    }

    @Test
    void shouldGiveAnEntryAnotherIdWhenItsNumberIsUsedAgainAfterARestore() throws IOException
    {
        try (SinkThreads stream = new SinkThreads(new StreamSettings(Settings.of(null, Map.of())), 41, () -> 0))
        {
            final List<JsonNode> events = new ArrayList<>();
            for (final long timeMs : List.of(1_000L, 2_000L))
            {
                events.add(CloudEvent.JSON.readTree(stream.outlets().ledgerEvent()
                    .apply(7L, new LedgerEntry(2, timeMs, "coins", 5, 10, "mint", "win", 0))));
            }

            assertEquals(events.get(0).get("sequence"), events.get(1).get("sequence"));
            assertNotEquals(events.get(0).get("id"), events.get(1).get("id"));
        }
    }

    @Test
    void shouldHalveABodyThatIsTooLargeAndRepeatARequestUnchanged() throws IOException
    {
        final List<String> ids = new CopyOnWriteArrayList<>();
        final List<String> taken = new CopyOnWriteArrayList<>();
        final HttpServer server = serve((exchange) ->
        {
            final String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            ids.add(exchange.getRequestHeaders().getFirst("webhook-id"));
            final int status = ids.size() == 1 || ids.size() == 8 ? 503 : body.length() > 500 ? 413 : 204;
            taken.addAll(status == 204 ? List.of(body.replaceAll("[\\[\\]]", "").split(",")) : List.of());
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        final List<String> events = IntStream.range(1_000, 2_000).mapToObj(Integer::toString).toList();
        final WebhookSink sink = new WebhookSink(URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
            List.of(Base64.getEncoder().encodeToString(SECRET)), 1 << 20, () -> 0);
        try (DatabaseStore store = storeFor("webhook"))
        {
            final Shipper shipper = new Shipper(sink, store::eventQueues, 1, warnings::add);
            store.appendEvents(events.subList(0, 900));
            shipper.ship();
            store.appendEvents(events.subList(900, 1_000));

            IntStream.range(0, 3).forEach((round) -> shipper.ship());
        }
        finally
        {
            server.stop(0);
        }

        assertEquals(events, taken);
        assertEquals(List.of(ids.get(0), ids.get(7)), List.of(ids.get(1), ids.get(8)));
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "{}", "{\"Records\":[null]}", "[1]", "<html>" })
    void shouldKeepTheEventsAfterAnyStrangeReplyOfKinesis(final String reply) throws IOException
    {
        final HttpServer server = serve((exchange) ->
        {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, reply.isEmpty() ? -1 : reply.length());
            exchange.getResponseBody().write(reply.getBytes(UTF_8));
            exchange.close();
        });
        try (DatabaseStore store = storeFor("kinesis");
            KinesisSink sink = new KinesisSink("events", "eu-west-1",
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                () -> AwsBasicCredentials.create("key", "secret")))
        {
            final Shipper shipper = new Shipper(sink, store::eventQueues, 1, warnings::add);
            store.appendEvents(List.of("{\"partitionkey\":\"a\"}"));

            shipper.ship();
            shipper.measure();

            assertEquals(1, shipper.status(0).waiting());
            assertTrue(warnings.get(0).startsWith("M1000"), warnings::toString);
        }
        finally
        {
            server.stop(0);
        }
    }

    @Test
    void shouldTakeARoleOfAwsForAWebIdentity() throws IOException
    {
        final HttpServer server = serve((exchange) ->
        {
            final String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            final byte[] reply = ("<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>" +
                "<AccessKeyId>" + request.contains("WebIdentityToken=of-the-pod") + "</AccessKeyId><SecretAccessKey>s" +
                "</SecretAccessKey><SessionToken>t</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>" +
                "</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, reply.length);
            exchange.getResponseBody().write(reply);
            exchange.close();
        });
        // With the region and the endpoint given, the SDK asks no other host.
        final Map<String, String> properties = Map.of("aws.region", "eu-west-1", "aws.disableEc2Metadata", "true",
            "aws.endpointUrlSts", "http://127.0.0.1:" + server.getAddress().getPort(),
            "aws.roleArn", "arn:aws:iam::123456789012:role/events",
            "aws.webIdentityTokenFile", Files.writeString(folder.resolve("token"), "of-the-pod").toString());
        properties.forEach(System::setProperty);
        try
        {
            assertEquals("true", KinesisSink.credentialsOf(StreamSettings.KinesisCredentials.WEB_IDENTITY)
                .resolveCredentials().accessKeyId());
        }
        finally
        {
            properties.keySet().forEach(System::clearProperty);
            server.stop(0);
        }
    }

    private DatabaseStore storeFor(final String sink)
    {
        return new DatabaseStore(
            new StoreSettings(DatabaseUrl.ofFile(folder.resolve("store.db")), "", 1, Long.MAX_VALUE),
            new EventOutlets(List.of(sink), null), () -> 1_000, new Counters(), warnings::add, (error) -> {})
            .awaitOpen();
    }

    private static HttpServer serve(final HttpHandler handler) throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", handler);
        server.start();
        return server;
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
