package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.disk.FileTrees;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Players of the arena in one page of a headless Chromium. The page posts its counts again and again. */
public final class BrowserPlayers implements AutoCloseable
{
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer pages = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Path profile = Files.createTempDirectory("muster-");
    private Process browser;
    private volatile Count count = new Count(0, 0, "", 0);

    /** @param violation the first that the page has found, or empty. */
    public record Count(long packets, int players, String violation, long timeNs)
    {
    }

    /** @param page the name of a resource. */
    public BrowserPlayers(final String page) throws IOException
    {
        pages.createContext("/", (it) -> send(it, page, "text/html"));
        pages.createContext("/muster-client.js",
            (it) -> send(it, "/io/muster/admin/web/sdk/muster-client.js", "text/javascript"));
        pages.createContext("/count", this::onCount);
        pages.start();
    }

    /** @param transport as {@code client.transport} of the SDK. */
    public void start(final Path chromium, final String url, final String transport, final int players)
        throws IOException
    {
        browser = new ProcessBuilder(chromium.toString(), "--headless", "--no-sandbox", "--disable-gpu",
            "--disable-dev-shm-usage", "--disable-background-networking", "--remote-debugging-port=0",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost", "--user-data-dir=" + profile,
            String.format(Locale.ROOT, "http://127.0.0.1:%d/?url=%s&transport=%s&players=%d",
                pages.getAddress().getPort(), url, transport, players))
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }

    public Count count()
    {
        return count;
    }

    private void onCount(final HttpExchange exchange) throws IOException
    {
        try (exchange)
        {
            final JsonNode json = JSON.readTree(exchange.getRequestBody());
            count = new Count(json.get("packets").asLong(), json.get("players").asInt(),
                json.path("violation").asText(), System.nanoTime());
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
        }
    }

    private static void send(final HttpExchange exchange, final String resource, final String type) throws IOException
    {
        try (exchange; InputStream bytes = BrowserPlayers.class.getResourceAsStream(resource))
        {
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
            bytes.transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close()
    {
        if (browser != null)
        {
            final List<ProcessHandle> children = browser.descendants().toList();
            browser.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        pages.stop(1);
        FileTrees.delete(profile);
    }
}
