package io.muster.node.status;

import io.muster.node.disk.DurableFiles;
import io.muster.node.key.PageKey;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.tls.PemFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The server takes each caller for one on another machine, unless a test says otherwise. */
class EncryptedPagesTest
{
    private static final String HOST = "127.0.0.1";
    private static final int WAIT_MS = 60_000;
    private static final HttpCaller HTTP = HttpCaller.of(WAIT_MS);
    private static final String OLD = "0a".repeat(32) + "\n";
    private static final String NEW = "0b".repeat(32) + "\n";
    private static final String REQUIRE = "encryption = require\n";

    private final AccessToken token = AccessToken.random();
    private final Map<String, String> authorized = Map.of("Authorization", token.header());

    @TempDir
    private Path folder;
    private HttpPageServer server;

    @BeforeEach
    void start() throws IOException
    {
        server = serve(new HttpPageServer(HOST, 0, token, 10 * WAIT_MS)
            .encryptedBy(key("server", OLD + REQUIRE), (socket) -> false), () -> {});
    }

    private static HttpPageServer serve(final HttpPageServer pages, final Runnable onRefusal)
    {
        return pages.probe("/readyz", (request) -> PageReply.of(200, "ready\n"))
            .get("/status", (request) -> PageReply.of(200, "status\n"))
            .scraped("/metrics", (request) -> PageReply.of(200, "metrics\n"))
            .command("/echo", 1 << 20, (request) -> new PageReply(200, "text/plain", request.body()))
            .start(onRefusal);
    }

    @AfterEach
    void stop()
    {
        server.close();
    }

    private PageKey key(final String name, final String contents) throws IOException
    {
        DurableFiles.writeSecret(folder.resolve(name), contents);
        return PageKey.of(folder.resolve(name));
    }

    private String url(final String path)
    {
        return "http://" + HOST + ":" + server.port() + path;
    }

    private HttpReply get(final PageKey key, final String path) throws IOException
    {
        return new PageCaller(HTTP, key).send(url(path), authorized, null);
    }

    @ParameterizedTest
    @CsvSource({ "off, accept", "accept, send", "send, require", "require, require" })
    void shouldServeTheNeighbouringStepInBothDirections(final String one, final String other) throws IOException
    {
        key("server", OLD + "encryption = " + one);
        assertEquals("status\n", get(key("client", OLD + "encryption = " + other), "/status").text());

        key("server", OLD + "encryption = " + other);
        assertEquals("status\n", get(key("client", OLD + "encryption = " + one), "/status").text());
    }

    @Test
    void shouldCarryLongBodiesInBothDirections() throws IOException
    {
        final byte[] body = new byte[1 << 20];
        new Random(1).nextBytes(body);

        assertArrayEquals(body,
            new PageCaller(HTTP, key("client", OLD + REQUIRE)).send(url("/echo"), authorized, body).body());
    }

    @Test
    void shouldRefuseAPlainTokenButServeProbes() throws IOException
    {
        final String warnings = warningsOf(() ->
        {
            assertTrue(get(PageKey.NONE, "/status").text().startsWith("M0162 "));
            assertEquals(426, get(PageKey.NONE, "/metrics").status());
            assertEquals(426, new PageCaller(HTTP, PageKey.NONE).send(url("/echo"), authorized, new byte[1]).status());
        });

        assertTrue(warnings.matches("muster: M0162 127.0.0.1:\\d+ requires encryption.*\\R"), warnings);
        assertEquals(200, HTTP.send(url("/readyz"), Map.of(), null).status());
    }

    @Test
    void shouldAcceptAPlainTokenFromItsOwnMachine() throws IOException
    {
        server.close();
        server = serve(new HttpPageServer(HOST, 0, token).encryptedBy(key("server", OLD + REQUIRE)), () -> {});

        assertEquals(200, get(PageKey.NONE, "/status").status());
    }

    @Test
    void shouldNeedTheTokenBesideTheKey() throws IOException
    {
        assertEquals(401,
            new PageCaller(HTTP, key("client", OLD + REQUIRE)).send(url("/status"), Map.of(), null).status());
    }

    @Test
    void shouldShowAScraperWithoutTheKeyOnlyTheMetrics() throws IOException
    {
        final SSLContext scraper = PemFile.trusting("test", Files.writeString(
            folder.resolve("muster.pem"), key("client", OLD).certificates().orElseThrow().pem()));

        assertTrue(reply(scraper, "TLSv1.3", "/metrics", token).endsWith("metrics\n"));
        assertTrue(reply(scraper, "TLSv1.3", "/metrics", AccessToken.random()).startsWith("HTTP/1.1 401 "));
        assertTrue(reply(scraper, "TLSv1.3", "/status", token).startsWith("HTTP/1.1 426 "));
        assertThrows(SSLException.class, () -> reply(scraper, "TLSv1.2", "/metrics", token));
    }

    private String reply(final SSLContext context, final String protocol, final String path, final AccessToken shown)
        throws IOException
    {
        try (SSLSocket socket = (SSLSocket)context.getSocketFactory().createSocket(HOST, server.port()))
        {
            socket.setSoTimeout(WAIT_MS);
            socket.setEnabledProtocols(new String[]{ protocol });
            socket.getOutputStream().write(
                ("GET " + path + " HTTP/1.1\r\nAuthorization: " + shown.header() + "\r\n\r\n").getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Test
    void shouldReplaceTheSecretWhileEitherSideIsAStepAhead() throws IOException
    {
        final List<String> files = List.of(OLD, OLD + NEW, NEW + OLD, NEW);
        for (int i = 1; i < files.size(); i++)
        {
            key("server", files.get(i) + REQUIRE);
            assertEquals(200, get(key("client", files.get(i - 1) + REQUIRE), "/status").status());
            key("server", files.get(i - 1) + REQUIRE);
            assertEquals(200, get(key("client", files.get(i) + REQUIRE), "/status").status());
        }
    }

    /** The client still trusts the server. It tries its kept connection, then its session, or a whole handshake. */
    @Test
    void shouldRefuseACallerWhoseSecretWasDeleted() throws IOException
    {
        final PageKey client = key("client", OLD + NEW + REQUIRE);
        key("server", NEW + OLD + REQUIRE);
        assertTrue(isServed(client));

        key("server", NEW + REQUIRE);

        assertFalse(isServed(client));
        assertFalse(isServed(client));
        assertTrue(isServed(key("client", NEW + REQUIRE)));
    }

    @ParameterizedTest
    @CsvSource({ "0, 403", "7, 200", "8, 403" })
    void shouldLetTheTokenAloneOnlyReadOnceTheUpgradeIsFinalized(final int level, final int status) throws IOException
    {
        final Counters counters = new Counters();
        counters.counter("link_feature_level", "").set(level);
        DurableFiles.writeSecret(folder.resolve("token"), token.value());
        final int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(HOST)))
        {
            port = free.getLocalPort();
        }
        final PageKey own = key("own", NEW + OLD);
        try (StatusPage page = new StatusPage(
            new StatusSettings(HOST, port, folder.resolve("token").toString(), own), counters, () -> true))
        {
            page.command("/grant", (request) -> PageReply.of(200, "done")).start();
            final String base = "http://" + HOST + ":" + port;

            assertEquals(200, HTTP.send(base + "/metrics", authorized, null).status());
            assertEquals(status, HTTP.send(base + "/settings", authorized, null).status());
            assertEquals(status, HTTP.send(base + "/grant", authorized, new byte[0]).status());
            assertEquals(
                200, new PageCaller(HTTP, key("old", OLD)).send(base + "/grant", authorized, new byte[0]).status());
        }
    }

    @Test
    void shouldUseTlsBeyondLoopbackWithoutALineInTheKeyFile() throws IOException
    {
        server.close();
        server = serve(new HttpPageServer(HOST, 0, token).encryptedBy(key("server", OLD), (socket) -> false)
            .requireKeyFor((path) -> path.equals("/echo")), () -> {});
        final PageCaller caller = new PageCaller(HTTP, key("client", OLD));

        assertEquals(200, caller.send(url("/echo").replace(HOST, "0.0.0.0"), authorized, new byte[1]).status());
        assertEquals(426, caller.send(url("/echo"), authorized, new byte[1]).status());
        assertEquals(200, HTTP.send(url("/metrics"), authorized, null).status());
    }

    private boolean isServed(final PageKey client)
    {
        try
        {
            return get(client, "/status").isOk();
        }
        catch (final IOException refusedHandshake)
        {
            return false;
        }
    }

    @Test
    void shouldKeepTheConnectionOfAGetButNotThatOfAPost() throws IOException
    {
        final String headers = " HTTP/1.1\r\nConnection: keep-alive\r\nAuthorization: " + token.header() + "\r\n\r\n";
        try (Socket socket = key("client", OLD).certificates().orElseThrow().newSockets()
            .createSocket(HOST, server.port()))
        {
            socket.setSoTimeout(WAIT_MS);
            socket.getOutputStream().write(Stream.of("GET /status", "GET /metrics", "POST /echo", "GET /status")
                .map((line) -> line + headers).collect(Collectors.joining()).getBytes(ISO_8859_1));

            assertEquals(List.of("Connection: keep-alive", "Connection: keep-alive", "Connection: close"),
                new String(socket.getInputStream().readAllBytes(), ISO_8859_1).lines()
                .filter((line) -> line.startsWith("Connection")).toList());
        }
    }

    @Test
    void shouldCallAServerThatHasClosedTheKeptConnection() throws IOException
    {
        final PageKey client = key("client", OLD + REQUIRE);
        assertTrue(isServed(client));
        final int port = server.port();
        server.close();
        server = serve(new HttpPageServer(HOST, port, token).encryptedBy(key("server", OLD + REQUIRE)), () -> {});

        assertEquals(200, new PageCaller(HTTP, client).send(url("/echo"), authorized, new byte[1]).status());
        assertTrue(isServed(client));
    }

    @Test
    void shouldSendNothingToAnotherMachineWithAnInvalidKeyFile() throws IOException
    {
        final PageCaller caller = new PageCaller(HTTP, key("client", "short\n" + REQUIRE));

        assertEquals("the cluster's key file is not valid", assertThrows(IOException.class,
            () -> caller.send("http://0.0.0.0:" + server.port() + "/status", authorized, null)).getMessage());
    }

    @Test
    void shouldNotCallAServerOfAnotherSecret() throws IOException
    {
        final PageKey client = key("client", NEW + REQUIRE);

        final String warnings = warningsOf(() -> assertThrows(SSLException.class, () -> get(client, "/status")));

        assertTrue(warnings.contains("M0162") && warnings.contains("of no secret in the key file here"), warnings);
    }

    @Test
    void shouldNotFallBackToAServerWithoutTls() throws IOException
    {
        server.close();
        server = serve(new HttpPageServer(HOST, 0, token), () -> {});
        final PageKey client = key("client", OLD + "encryption = send");

        final String warnings = warningsOf(() -> assertThrows(SSLException.class, () -> get(client, "/status")));

        assertTrue(warnings.contains("M0162") && warnings.contains("lacks the key file"), warnings);
    }

    @Test
    void shouldGiveUpOnASilentServerWithoutShowingItTheToken() throws IOException
    {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(HOST)))
        {
            final PageCaller caller = new PageCaller(HTTP.withReplyTimeout(1), key("client", OLD + REQUIRE));
            assertThrows(SocketTimeoutException.class,
                () -> caller.send("http://" + HOST + ":" + silent.getLocalPort() + "/", authorized, null));

            try (Socket accepted = silent.accept())
            {
                accepted.setSoTimeout(WAIT_MS);
                final String received = new String(accepted.getInputStream().readAllBytes(), ISO_8859_1);
                assertEquals(RequestReader.TLS_HANDSHAKE, received.charAt(0));
                assertFalse(received.contains(token.value()));
            }
        }
    }

    @Test
    void shouldReplyWhileAllPlacesAreTakenByStalledHandshakes() throws IOException
    {
        final List<Socket> stalled = new ArrayList<>();
        for (int i = 0; i < HttpPageServer.CONNECTIONS_MAX; i++)
        {
            stalled.add(stalledHandshake());
        }

        assertEquals(200, get(key("client", OLD + REQUIRE), "/status").status());

        for (final Socket socket : stalled)
        {
            socket.close();
        }
    }

    @Test
    void shouldCloseAStalledHandshakeAtTheDeadline() throws IOException, InterruptedException
    {
        final CountDownLatch refused = new CountDownLatch(1);
        server.close();
        server = serve(new HttpPageServer(HOST, 0, token, 500).encryptedBy(key("server", OLD)), refused::countDown);

        try (Socket socket = stalledHandshake())
        {
            refused.await();
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    private Socket stalledHandshake() throws IOException
    {
        final Socket socket = new Socket(HOST, server.port());
        socket.setSoTimeout(WAIT_MS);
        socket.getOutputStream().write(RequestReader.TLS_HANDSHAKE);
        return socket;
    }

    private static String warningsOf(final Executable calls)
    {
        final PrintStream err = System.err;
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, ISO_8859_1));
        try
        {
            assertDoesNotThrow(calls);
        }
        finally
        {
            System.setErr(err);
        }
        return text.toString(ISO_8859_1);
    }
}
