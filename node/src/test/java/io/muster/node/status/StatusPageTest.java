package io.muster.node.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.StatusSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicBoolean;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StatusPageTest
{
    private static final String HOST = "127.0.0.1";

    private final Counters counters = new Counters();
    private final AtomicBoolean isHealthy = new AtomicBoolean(true);
    private final HttpClient client = HttpClient.newHttpClient();
    private int port;
    private StatusPage page;

    @BeforeEach
    void start() throws IOException
    {
        try (ServerSocket socket = new ServerSocket(0))
        {
            port = socket.getLocalPort();
        }
        page = new StatusPage(new StatusSettings(HOST, port, ""), counters, isHealthy::get)
            .probes(new FakeProbes())
            .text("kind", () -> "a \"probe\"")
            .queries(StatusPageTest::result).start();
    }

    @AfterEach
    void stop()
    {
        page.close();
    }

    @Test
    void shouldAnswerProbesWithOneWordOrAReason() throws Exception
    {
        assertEquals("started\n", get("/startedz").body());
        assertEquals(200, get("/livez").statusCode());
        assertEquals("not ready: no master leads\n", get("/readyz").body());
        assertEquals(503, get("/readyz").statusCode());
        assertEquals("not safe: 7 users are left\n", get("/stopsafe").body());
    }

    @Test
    void shouldAnswerProbesWithoutTheToken(@TempDir final Path directory) throws Exception
    {
        final Path token = Files.writeString(directory.resolve("token"), "0123456789abcdef".repeat(2));
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
        page.close();
        page = new StatusPage(new StatusSettings(HOST, port, token.toString()), new Counters(), isHealthy::get)
            .probes(new FakeProbes()).start();

        assertEquals(401, get("/status").statusCode());
        assertEquals(200, get("/livez").statusCode());
        assertEquals("not ready: no master leads\n", get("/readyz").body());
    }

    private static final class FakeProbes implements Probes
    {
        @Override
        public String startProblem()
        {
            return null;
        }

        @Override
        public String threadProblem()
        {
            return null;
        }

        @Override
        public String readinessProblem()
        {
            return "no master leads";
        }

        @Override
        public String stopProblem()
        {
            return "7 users are left";
        }
    }

    @Test
    void shouldPrintCountersAndTextsAsOneFlatObject() throws Exception
    {
        counters.counter("commands_applied_total", "commands applied").setRelease(42);

        final JsonNode status = new ObjectMapper().readTree(get("/status").body());

        assertEquals("a \"probe\"", status.get("kind").asText());
        assertEquals(42, status.get("commands_applied_total").asLong());
        assertTrue(status.get("healthy").asBoolean());
    }

    @Test
    void shouldReturnTheResultOfAQuery() throws Exception
    {
        final HttpResponse<byte[]> result = post(new byte[]{1, 2, 3});

        assertEquals(200, result.statusCode());
        assertArrayEquals(new byte[]{3, 2, 1}, result.body());
    }

    @Test
    void shouldDistinguishAMissingResultFromAnInvalidQuery() throws Exception
    {
        assertEquals(503, post(new byte[]{0}).statusCode());
        assertEquals(400, post(new byte[0]).statusCode());
        assertEquals(400, post(new byte[513]).statusCode(), "too long");
        assertEquals(405, get("/query").statusCode());
    }

    private static byte[] result(final byte[] query)
    {
        final byte[] reversed = new byte[query.length];
        for (int i = 0; i < query.length; i++)
        {
            reversed[i] = query[query.length - 1 - i];
        }
        return query.length == 1 ? null : reversed;
    }

    private HttpResponse<byte[]> post(final byte[] query) throws Exception
    {
        return client.send(
            HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + "/query"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(query)).build(),
            HttpResponse.BodyHandlers.ofByteArray());
    }

    @Test
    void shouldPrintMetricsInTheFormatOfPrometheus() throws Exception
    {
        counters.counter("commands_applied_total", "commands applied").setRelease(42);
        counters.counter("users", "users that are here").setRelease(-1);

        assertEquals("""
            # HELP muster_http_refused_total HTTP requests refused or not finished in time
            # TYPE muster_http_refused_total counter
            muster_http_refused_total 0
            # HELP muster_live 0 while a thread hangs
            # TYPE muster_live gauge
            muster_live 1
            # HELP muster_node_commands_applied_total commands applied
            # TYPE muster_node_commands_applied_total counter
            muster_node_commands_applied_total 42
            # HELP muster_node_users users that are here
            # TYPE muster_node_users gauge
            muster_node_users -1
            # HELP muster_ready 1 while /readyz is 200
            # TYPE muster_ready gauge
            muster_ready 0
            """, get("/metrics").body());
    }

    @Test
    void shouldRejectUnknownPathsAndMethods() throws Exception
    {
        assertEquals(404, get("/other").statusCode());
        final HttpRequest post = HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + "/status"))
            .POST(HttpRequest.BodyPublishers.ofString("down")).build();
        assertEquals(405, client.send(post, HttpResponse.BodyHandlers.ofString()).statusCode());
    }

    @Test
    void shouldFreeItsPortBeforeCloseReturns() throws Exception
    {
        for (int i = 0; i < 20; i++)
        {
            page.close();
            page = new StatusPage(new StatusSettings(HOST, port, ""), new Counters(), isHealthy::get).start();

            assertEquals(200, get("/status").statusCode());
        }
    }

    @Test
    void shouldReportThatItsPortIsInUse()
    {
        final StatusPage second = new StatusPage(new StatusSettings(HOST, port, ""), counters, isHealthy::get);

        assertEquals(ErrorCode.PORT_IN_USE, assertThrows(CodedException.class, second::start).error());
    }

    @Test
    void shouldRejectDuplicateAndInvalidCounterNames()
    {
        counters.counter("users", "users");

        assertThrows(IllegalArgumentException.class, () -> counters.counter("users", "users"));
        assertThrows(IllegalArgumentException.class, () -> counters.counter("Users-2", "users"));
    }

    private HttpResponse<String> get(final String path) throws Exception
    {
        return client.send(
            HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    }
}
