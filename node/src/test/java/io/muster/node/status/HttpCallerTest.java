package io.muster.node.status;

import com.sun.net.httpserver.HttpServer;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller.HttpReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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

    private HttpReply send(final int status, final byte[] bodyOrNull) throws IOException
    {
        return HTTP.send("http://127.0.0.1:" + server.getAddress().getPort() + "/" + status, Map.of(), bodyOrNull);
    }
}
