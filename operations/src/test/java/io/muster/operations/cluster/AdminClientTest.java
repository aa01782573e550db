package io.muster.operations.cluster;

import com.sun.net.httpserver.HttpServer;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An admin API behind a proxy that has it below {@code /admin/}. */
class AdminClientTest
{
    private HttpServer proxy;
    private Path token;
    private AdminClient client;

    @BeforeEach
    void start(@TempDir final Path folder) throws IOException
    {
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.start();
        token = Files.writeString(Files.createTempFile(folder, "token", ""), AccessToken.random().value());
        client = new AdminClient("http://127.0.0.1:" + proxy.getAddress().getPort() + "/admin/", token, null);
    }

    @AfterEach
    void stop()
    {
        proxy.stop(0);
    }

    @Test
    void shouldCallAnApiBelowAPath()
    {
        reply("/admin/v1/cluster", 200, "{\"leader\":2}");

        assertEquals(2, client.get("/v1/cluster").path("leader").asInt());
    }

    @Test
    void shouldNotTakeAPathForLoopback()
    {
        assertEquals(ErrorCode.API_UNENCRYPTED, assertThrows(CodedException.class,
            () -> new AdminClient("http://a.example/localhost", token, null)).error());
    }

    @Test
    void shouldExplainTheRefusalsOfAProxy()
    {
        reply("/admin/v1/versions", 413, "<html>Too large</html>");
        reply("/admin/v1/cluster", 502, "<html>Bad gateway</html>");

        expect("refuses a request of 3 KiB", () -> client.upload("/v1/versions", new byte[3 << 10]));
        expect("the status 502", () -> client.get("/v1/cluster"));
    }

    private void reply(final String path, final int status, final String text)
    {
        proxy.createContext(path, (exchange) ->
        {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, text.length());
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    private static void expect(final String part, final Runnable call)
    {
        final CodedException ex = assertThrows(CodedException.class, call::run);
        assertEquals(ErrorCode.API_UNREACHABLE, ex.error());
        assertTrue(ex.getMessage().contains(part), ex.getMessage());
    }
}
