package io.muster.world.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the SDK of AWS against Kinesalite, behind a stand-in that throttles, and refuses 30 % of the records. */
@Tag("databases")
@Tag("clusterless")
class KinesisSinkIT
{
    private final Random random = new Random(1);
    private final AtomicInteger refusals = new AtomicInteger();

    private Kinesalite kinesis;

    @BeforeEach
    void start(@TempDir final Path folder) throws IOException, InterruptedException
    {
        kinesis = new Kinesalite(folder);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(kinesis);
    }

    @Test
    void shouldKeepTheOrderOfEachKeyThroughPartialFailures() throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::putRecords);
        server.start();
        try (EventSink sink = new KinesisSink(Kinesalite.STREAM, "eu-west-1",
            URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test"))))
        {
            for (int first = 0; first < 2_400; first += 1_200)
            {
                sink.send(IntStream.range(first, first + 1_200).mapToObj((i) ->
                    new CloudEvent("/test", i, 0, EventType.NODE_DOWN, "k" + i % 600, Map.of()).toJson()).toList());
            }
        }
        finally
        {
            server.stop(0);
        }

        final Map<String, Set<Long>> storedByKey = sequencesByKey();
        assertTrue(refusals.get() > 100);
        for (long key = 0; key < 600; key++)
        {
            assertEquals(List.of(key, key + 600, key + 1_200, key + 1_800), List.copyOf(storedByKey.get("k" + key)));
        }
    }

    private void putRecords(final HttpExchange exchange) throws IOException
    {
        final JsonNode records = CloudEvent.JSON.readTree(exchange.getRequestBody()).path("Records");
        final ObjectNode reply = CloudEvent.JSON.createObjectNode();
        final boolean isThrottled = random.nextInt(6) == 0;
        if (isThrottled)
        {
            reply.put("__type", "ProvisionedThroughputExceededException");
        }
        else
        {
            store(records, reply.putArray("Records"));
        }

        final byte[] body = CloudEvent.JSON.writeValueAsBytes(reply);
        exchange.sendResponseHeaders(isThrottled ? 400 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void store(final JsonNode records, final ArrayNode results)
    {
        final List<JsonNode> passed = new ArrayList<>();
        for (final JsonNode entry : records)
        {
            if (random.nextInt(10) < 3)
            {
                refusals.incrementAndGet();
                results.addObject().put("ErrorCode", "InternalFailure");
            }
            else
            {
                passed.add(entry);
                results.addObject().put("SequenceNumber", "1");
            }
        }

        // Kinesis keeps no order within a request.
        Collections.shuffle(passed, random);
        if (!passed.isEmpty())
        {
            kinesis.call("PutRecords", Map.of("StreamName", Kinesalite.STREAM, "Records", passed));
        }
    }

    private Map<String, Set<Long>> sequencesByKey() throws IOException
    {
        final Map<String, Set<Long>> byKey = new HashMap<>();
        for (final JsonNode entry : kinesis.records())
        {
            for (final String line : new String(entry.path("Data").binaryValue(), StandardCharsets.UTF_8).split("\n"))
            {
                byKey.computeIfAbsent(entry.path("PartitionKey").asText(), (key) -> new LinkedHashSet<>())
                    .add(CloudEvent.JSON.readTree(line).path("sequence").asLong());
            }
        }

        return byKey;
    }
}
