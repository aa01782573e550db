package io.muster.node.status;

import com.sun.net.httpserver.HttpServer;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.HttpCaller.UnusableBody;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.DeflaterInputStream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The server replies with the status that the path names, and with the body of the request. */
class HttpCallerTest
{
    private static final HttpCaller HTTP = HttpCaller.of(60_000).withReplyBytesMax(4);

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    HttpCallerTest() throws IOException
    {
        server.createContext("/", (exchange) ->
        {
            try (exchange)
            {
                exchange.getRequestHeaders().getOrDefault("X-Echo", List.of()).stream()
                    .map((it) -> it.split(": ", 2)).forEach((it) -> exchange.getResponseHeaders().add(it[0], it[1]));
                final byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.getResponseHeaders().add("Location", "/200");
                exchange.sendResponseHeaders(Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 0);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    @AfterEach
    void stop()
    {
        server.stop(0);
    }

    @Test
    void shouldReturnTheBodyOfARefusal() throws IOException
    {
        final HttpReply reply = send(409, new byte[]{'n', 'o'});

        assertEquals("409 no", reply.status() + " " + reply.text());
    }

    @Test
    void shouldNotFollowARedirect() throws IOException
    {
        assertEquals(302, send(302, null).status());
    }

    @Test
    void shouldRefuseAReplyAboveTheLimit() throws IOException
    {
        assertEquals(4, send(200, new byte[4]).body().length);
        assertThrows(IOException.class, () -> send(200, new byte[5]));
    }

    @ParameterizedTest
    @ValueSource(strings = { "HTTP/1.1 200 OK\r\nX-Slow: ", "HTTP/1.1 500 No\r\nContent-Length: 999999\r\n\r\n" })
    void shouldGiveUpOnAReplyThatTrickles(final String beginning) throws IOException
    {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final Thread trickle = new Thread(() -> assertThrows(IOException.class, () ->
            {
                try (Socket socket = listener.accept())
                {
                    socket.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));
                    while (!listener.isClosed())
                    {
                        socket.getOutputStream().write('x');
                        Await.delay(20);
                    }
                    throw new IOException("the test has ended");
                }
            }));
            trickle.start();

            assertThrows(SocketTimeoutException.class, () -> HttpCaller.of(500).withReplyBytesMax(1 << 20)
                .send("http://127.0.0.1:" + listener.getLocalPort(), Map.of(), null));
        }
    }

    @Test
    void shouldReadTheReplyOfANode() throws IOException
    {
        final String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/409";

        assertEquals(100_000, HttpCaller.of(60_000).send(url, Map.of(), new byte[100_000]).body().length);
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf" })
    void shouldGiveUpOnANodeThatStalls(final String beginning) throws IOException
    {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final CompletableFuture<SocketTimeoutException> failure = CompletableFuture.supplyAsync(() -> assertThrows(
                SocketTimeoutException.class, () -> HttpCaller.of(60_000).withReplyTimeout(50)
                .send("http://127.0.0.1:" + listener.getLocalPort(), Map.of(), null)));
            try (Socket socket = listener.accept())
            {
                socket.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));

                assertEquals("Read timed out", failure.join().getMessage());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Content-Encoding: gzip                       | 1f8b08000000000002033bbc0700d569d96302000000 | ü",
        "Content-Encoding: deflate                    | 789c3bbc070002440180                         | ü",
        "Content-Encoding: gzip                       | c3bc                                         | unreadable",
        "Content-Encoding: br                         | c3bc                                         | unreadable",
        "Content-Type: text/plain;charset=\"Latin1\" | fc                                           | ü",
        "Content-Type: text/plain; charset=latin1     | efbbbfc3bc                                   | ü",
        "Content-Type: application/json               | fffefc00                                     | ü",
        "Content-Type: application/json               | fc                                           | unreadable",
        "Content-Type: text/plain; charset=klingon    | 61                                           | unreadable"})
    void shouldReadABodyAsItsHeadersDescribeIt(final String header, final String hex, final String text)
        throws IOException
    {
        final Map<String, String> headers = Map.of("X-Echo", header);
        final byte[] body = HexFormat.of().parseHex(hex);
        final HttpCaller http = HTTP.withReplyBytesMax(100);
        assertEquals(200, http.deliver(urlOf(200), headers, body).status());
        if (text.equals("unreadable"))
        {
            assertFalse(assertThrows(UnusableBody.class, () -> http.send(urlOf(200), headers, body).exactText())
                .isTooLong);
        }
        else
        {
            assertEquals(text, http.send(urlOf(200), headers, body).exactText());
        }
    }

    @Test
    void shouldRefuseAReplyThatIsAboveTheLimitOnceItIsDecoded() throws IOException
    {
        final byte[] packed = new DeflaterInputStream(new ByteArrayInputStream(new byte[10_000])).readAllBytes();

        assertTrue(assertThrows(UnusableBody.class, () -> HTTP.withReplyBytesMax(packed.length)
            .send(urlOf(200), Map.of("X-Echo", "Content-Encoding: deflate"), packed)).isTooLong);
    }

    /** The clock of this host is far behind. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "20 | 20000", "0.25 | 250", "-1 | 0", "soon | 0",
        "Tue, 01 Jan 2019 00:00:20 GMT | 20000", "Tuesday, 01-Jan-19 00:00:20 GMT | 20000",
        "Tue Jan  1 00:00:20 2019 | 20000", "Mon, 31 Dec 2018 00:00:00 GMT | 0", "1546300820 | 20000",
        "1546300820000 | 20000" })
    void shouldReadTheWaitThatAReplyAsksFor(final String value, final long waitMs) throws IOException
    {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final CompletableFuture<HttpReply> reply = CompletableFuture.supplyAsync(() ->
                assertDoesNotThrow(() -> HTTP.send("http://127.0.0.1:" + listener.getLocalPort(), Map.of(), null)));
            try (Socket socket = listener.accept())
            {
                socket.getOutputStream().write(("HTTP/1.1 429 No\r\nDate: Tue, 01 Jan 2019 00:00:00 GMT\r\n" +
                    "Content-Length: 0\r\nRetry-After: " + value + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                assertEquals(waitMs, reply.join().retryAfterMs());
            }
        }
    }

    private String urlOf(final int status)
    {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + status;
    }

    private HttpReply send(final int status, final byte[] bodyOrNull) throws IOException
    {
        return HTTP.send(urlOf(status), Map.of(), bodyOrNull);
    }
}
