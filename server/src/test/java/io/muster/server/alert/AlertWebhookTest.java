package io.muster.server.alert;

import com.sun.net.httpserver.HttpServer;
import io.muster.node.status.HttpCaller;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class AlertWebhookTest
{
    private final Notification notification = new Notification("a", JSON.createObjectNode().put("text", "T"), false);

    @Test
    void shouldSendOneCopyToAReceiverThatNeverRepliesAndRetryOneThatIsAway() throws IOException
    {
        final AlertWebhook webhook;
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1")))
        {
            webhook = new AlertWebhook(URI.create("http://127.0.0.1:" + silent.getLocalPort()),
                HttpCaller.of(60_000).withReplyTimeout(20).withReplyBytesMax(1 << 20));

            assertThrows(IOException.class, () -> webhook.send(notification));
            assertDoesNotThrow(() -> webhook.send(notification));
        }

        assertThrows(IOException.class, () -> webhook.send(notification));
        assertThrows(IOException.class, () -> webhook.send(notification));
    }

    @Test
    void shouldLogInWithTheUserOfTheAddressAndObeyRetryAfter() throws IOException
    {
        final List<String> logins = new CopyOnWriteArrayList<>();
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", (exchange) ->
        {
            logins.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("Retry-After", "3600");
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        server.start();
        try
        {
            final AlertChannel webhook =
                AlertWebhook.of("http://a%2Bb@c.de:x+y@127.0.0.1:" + server.getAddress().getPort()).orElseThrow();
            assertThrows(IOException.class, () -> webhook.send(notification));
            assertThrows(IOException.class, () -> webhook.send(notification));
        }
        finally
        {
            server.stop(0);
        }

        assertEquals(List.of("Basic " + Base64.getEncoder().encodeToString("a+b@c.de:x+y".getBytes(UTF_8))), logins);
    }
}
