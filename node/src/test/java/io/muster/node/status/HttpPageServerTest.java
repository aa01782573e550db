package io.muster.node.status;

import io.muster.node.Await;
import io.muster.node.status.HttpPageServer.PageReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HttpPageServerTest
{
    private static final String HOST = "127.0.0.1";
    private static final int LIMIT_MS = 500;
    private static final int WAIT_MS = 60_000;
    private static final int PATIENT_MS = 10 * WAIT_MS;
    private static final String GET = "GET /open HTTP/1.1\r\nHost: 127.0.0.1\r\n";

    private final AccessToken token = AccessToken.random();
    private final AtomicInteger refusals = new AtomicInteger();
    private final List<Socket> sockets = new ArrayList<>();
    private HttpPageServer server;

    @BeforeEach
    void start()
    {
        server = serve(HOST, token, PATIENT_MS);
    }

    private HttpPageServer serve(final String host, final AccessToken required, final long limitMs)
    {
        return new HttpPageServer(host, 0, required, limitMs)
            .getPublic("/open", (request) -> PageReply.of(200, "open\n"))
            .probe("/readyz", (request) -> PageReply.of(200, "ready\n"))
            .get("/closed", (request) -> PageReply.of(200, "closed\n"))
            .get("/large", (request) -> new PageReply(200, "text/plain", new byte[64 << 20]))
            .get("/bug", (request) -> PageReply.of(Integer.parseInt("none"), ""))
            .command("/command", (request) -> PageReply.of(200, "done\n"))
            .post("/post", 100, (request) -> new PageReply(200, "text/plain", request.body()))
            .start(refusals::incrementAndGet);
    }

    @AfterEach
    void stop() throws IOException
    {
        for (final Socket socket : sockets)
        {
            socket.close();
        }
        server.close();
    }

    /** Sends the beginning of a request, or a whole one. */
    private Socket send(final HttpPageServer to, final String text) throws IOException
    {
        final Socket socket = new Socket(HOST, to.port());
        sockets.add(socket);
        socket.setSoTimeout(WAIT_MS);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    private String reply(final HttpPageServer from, final String text) throws IOException
    {
        return new String(send(from, text).getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    private void assertStatus(final int status, final String request) throws IOException
    {
        final String reply = reply(server, request);
        assertTrue(reply.startsWith("HTTP/1.1 " + status + " "), () -> request + "\n" + reply);
    }

    private String authorized(final String line)
    {
        return line + " HTTP/1.1\r\nHost: muster.example\r\nAuthorization: " + token.header() + "\r\n";
    }

    /** With the longest limit, so that only the limit of connections can help. */
    @ParameterizedTest
    @ValueSource(strings = {"", "GET /open HT", GET, "POST /post HTTP/1.1\r\nContent-Length: 9\r\n\r\n1234"})
    void shouldReplyWhileManyRequestsAreUnfinished(final String beginning) throws IOException
    {
        try (HttpPageServer patient = serve(HOST, null, PATIENT_MS))
        {
            for (int i = 0; i < 3 * HttpPageServer.CONNECTIONS_MAX; i++)
            {
                send(patient, beginning);
                if (i % HttpPageServer.CONNECTIONS_MAX == 3)
                {
                    assertTrue(reply(patient, GET + "\r\n").endsWith("open\n"));
                }
            }
            assertTrue(reply(patient, GET + "\r\n").endsWith("open\n"));
        }
        assertTrue(refusals.get() >= HttpPageServer.CONNECTIONS_MAX);
    }

    @Test
    void shouldCloseARequestThatIsNotFinishedInTime() throws IOException
    {
        restartWithAShortLimit();

        assertClosedWithoutAReply(send(server, ""));
        assertClosedWithoutAReply(send(server, GET));
        assertClosedWithoutAReply(send(server, authorized("POST /post") + "Content-Length: 9\r\n\r\n1234"));
        awaitRefusals(3);
    }

    private void restartWithAShortLimit()
    {
        server.close();
        server = serve(HOST, token, LIMIT_MS);
    }

    private static void assertClosedWithoutAReply(final Socket socket) throws IOException
    {
        try
        {
            assertEquals(-1, socket.getInputStream().read());
        }
        catch (final SocketException ignore)
        {
            // A connection is reset if the server closes it with unread bytes.
        }
    }

    /** The server counts a refusal after it has closed the connection. */
    private void awaitRefusals(final int count)
    {
        Await.until(60, () -> count + " refusals, not " + refusals, () -> refusals.get() == count);
    }

    /** Each byte is early, but the request is late. */
    @Test
    void shouldCloseARequestThatArrivesByteByByte() throws IOException
    {
        restartWithAShortLimit();
        final Socket socket = send(server, GET);

        Await.until(60, () -> "a closed connection", () -> refusals.get() == 1 || !sendByte(socket));

        assertClosedWithoutAReply(socket);
        awaitRefusals(1);
    }

    private static boolean sendByte(final Socket socket)
    {
        try
        {
            socket.getOutputStream().write('a');
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    @Test
    void shouldCloseAConnectionThatDoesNotReadItsReply() throws IOException
    {
        restartWithAShortLimit();
        send(server, authorized("GET /large") + "\r\n");

        awaitRefusals(1);
    }

    @Test
    void shouldRequireTheTokenForAllButPublicPages() throws IOException
    {
        assertStatus(200, GET + "\r\n");
        assertStatus(200, authorized("GET /closed") + "\r\n");
        assertStatus(401, "GET /closed HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
        assertStatus(401, "GET /closed HTTP/1.1\r\nHost: localhost:80\r\nAuthorization: Bearer a\r\n\r\n");
        assertStatus(401, "POST /post HTTP/1.1\r\nHost: [::1]:80\r\nContent-Length: 1\r\n\r\na");
        assertEquals(3, refusals.get());
    }

    @Test
    void shouldRejectNamesThatAWebSiteCouldPointAtThisMachine() throws IOException
    {
        assertStatus(421, "GET /open HTTP/1.1\r\nHost: evil.example\r\n\r\n");
        assertStatus(421, "GET /closed HTTP/1.1\r\nHost: 127.0.0.1.evil.example:80\r\n\r\n");
        assertStatus(421, "GET /open HTTP/1.1\r\nHost: \r\n\r\n");
    }

    @Test
    void shouldServeProbesByAnyName() throws IOException
    {
        assertStatus(200, "GET /readyz HTTP/1.1\r\nHost: balancer.example:80\r\n\r\n");
        assertStatus(200, "HEAD /readyz HTTP/1.1\r\nHost: balancer.example\r\n\r\n");
    }

    @Test
    void shouldReplyToHeadAsToGetWithoutTheBody() throws IOException
    {
        for (final String path : List.of("/open", "/closed", "/missing", "/command", "/%zz"))
        {
            final String whole = reply(server, "GET " + path + " HTTP/1.1\r\n\r\n");
            assertEquals(whole.substring(0, whole.indexOf("\r\n\r\n") + 4),
                reply(server, "HEAD " + path + " HTTP/1.1\r\n\r\n"));
        }
        assertTrue(reply(server, "PUT /open HTTP/1.1\r\n\r\n").contains("\r\nAllow: GET, HEAD\r\n"));
    }

    @Test
    void shouldNeedATokenOutsideOfLoopback() throws IOException
    {
        try (HttpPageServer loopback = serve(HOST, null, PATIENT_MS);
            HttpPageServer everywhere = serve("0.0.0.0", null, PATIENT_MS))
        {
            final String closed = "GET /closed HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
            assertTrue(reply(loopback, closed).endsWith("closed\n"));
            assertTrue(reply(everywhere, closed).startsWith("HTTP/1.1 403 "));
            assertTrue(reply(everywhere, GET + "\r\n").endsWith("open\n"));
        }
    }

    /** A web site can let the browser of an operator send it, even if it cannot read the reply. */
    @Test
    void shouldAlwaysNeedATokenForCommands() throws IOException
    {
        assertStatus(200, authorized("POST /command") + "Content-Length: 0\r\n\r\n");
        final String request = "POST /command HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\n\r\n";
        assertStatus(401, request);
        try (HttpPageServer loopback = serve(HOST, null, PATIENT_MS))
        {
            assertTrue(reply(loopback, request).startsWith("HTTP/1.1 403 "));
        }
    }

    @Test
    void shouldRejectMalformedRequests() throws IOException
    {
        for (final String request : List.of(
            "\r\n\r\n",
            "GET /open\r\n\r\n",
            "GET /open HTTP/2.0\r\n\r\n",
            "GET /%zz HTTP/1.1\r\n\r\n",
            "GET /open?a=%zz HTTP/1.1\r\n\r\n",
            GET + "Host: localhost\r\n\r\n",
            GET + " folded: header\r\n\r\n",
            GET + "Long: " + "a".repeat(20_000) + "\r\n\r\n",
            authorized("POST /post") + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            authorized("POST /post") + "Content-Length: -1\r\n\r\n",
            authorized("POST /post") + "Content-Length: 101\r\n\r\n" + "a".repeat(101)))
        {
            assertStatus(400, request);
        }
    }

    @Test
    void shouldSurviveABugInAPage() throws IOException
    {
        assertStatus(500, authorized("GET /bug") + "\r\n");
        assertStatus(200, GET + "\r\n");
    }
}
