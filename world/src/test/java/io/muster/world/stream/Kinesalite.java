package io.muster.world.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An imitation of Kinesis from npm, on a free port of loopback, with one stream of two shards. */
final class Kinesalite implements AutoCloseable
{
    static final String STREAM = "events";

    private static final String SCRIPT = "const server = require('kinesalite')({ createStreamMs: 0 });" +
        "server.listen(0, '127.0.0.1', () => console.log(server.address().port));" +
        "process.stdin.on('end', () => process.exit()).resume();";

    /** Kinesalite checks only the form of a signature. */
    private static final String AUTHORIZATION =
        "AWS4-HMAC-SHA256 Credential=test/20260101/eu-west-1/kinesis/aws4_request, SignedHeaders=host, Signature=0";

    private final Process process;
    private final String url;

    Kinesalite(final Path folder) throws IOException, InterruptedException
    {
        for (final String file : List.of("package.json", "package-lock.json"))
        {
            Files.copy(Path.of("kinesalite", file), folder.resolve(file));
        }

        final Process npm = new ProcessBuilder("npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit")
            .directory(folder.toFile()).redirectErrorStream(true).start();
        final String output = new String(npm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, npm.waitFor(), output);

        process = new ProcessBuilder("node", "-e", SCRIPT).directory(folder.toFile()).start();
        try (BufferedReader out = process.inputReader())
        {
            url = "http://127.0.0.1:" + Integer.parseInt(out.readLine()) + "/";
        }

        call("CreateStream", Map.of("StreamName", STREAM, "ShardCount", 2));
        Await.until("the stream", () -> describe().path("StreamStatus").asText().equals("ACTIVE"), () -> {});
    }

    private JsonNode describe()
    {
        return call("DescribeStream", Map.of("StreamName", STREAM)).path("StreamDescription");
    }

    /** Returns all records, shard by shard. */
    List<JsonNode> records()
    {
        return describe().path("Shards").valueStream()
            .map((shard) -> call("GetShardIterator",
                Map.of("StreamName", STREAM, "ShardId", shard.path("ShardId"), "ShardIteratorType", "TRIM_HORIZON")))
            .flatMap((iterator) -> call("GetRecords", iterator).path("Records").valueStream()).toList();
    }

    JsonNode call(final String action, final Object request)
    {
        try
        {
            final HttpCaller.HttpReply reply = HttpCaller.of(60_000).send(url, Map.of(
                "Content-Type", "application/x-amz-json-1.1", "X-Amz-Target", "Kinesis_20131202." + action,
                "X-Amz-Date", "20260101T000000Z", "Authorization", AUTHORIZATION),
                CloudEvent.JSON.writeValueAsBytes(request));
            assertEquals(200, reply.status(), reply::text);
            return CloudEvent.JSON.readTree(reply.body());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        process.destroyForcibly();
    }
}
