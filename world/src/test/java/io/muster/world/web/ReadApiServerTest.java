package io.muster.world.web;

import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReadApiServerTest
{
    private static final int HANG_MS = 60_000;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private ReadApiServer server;
    private int port;

    @BeforeEach
    void start() throws IOException
    {
        try (ServerSocket free = new ServerSocket(0, 0, LOOPBACK))
        {
            port = free.getLocalPort();
        }
        final Settings settings = Settings.of(null, Map.of("readApi.port", Integer.toString(port),
            "readApi.proxies", "1", "readApi.addressRate", "1", "readApi.addressBurst", "1"));
        server = new ReadApiServer(new ReadApiSettings(settings), new ReadSources(Profiles.NONE,
            new MemoryStore(() -> 0), new DeclaredCollections(), new Outbox(Thread::yield).queries()),
            () -> true, new Counters(), () -> 0);
    }

    @AfterEach
    void stop()
    {
        server.close();
    }

    @Test
    void shouldReplyInOrderAndLimitTheAddressThatTheProxyNames() throws IOException
    {
        final String replies = exchange(request("HEAD /", "192.0.2.1") + request("GET /v1/profiles/7", "192.0.2.2") +
            request("GET /", "192.0.2.3, 192.0.2.1"));

        assertEquals(List.of("200", "404", "429"), statusesOf(replies));
        assertFalse(replies.contains("/v1/counts"), replies);
    }

    @Test
    void shouldDateEachReplyAndGiveTheAgeOfAReusedOne() throws IOException
    {
        final String[] replies =
            exchange(request("HEAD /", "192.0.2.1") + request("HEAD /", "192.0.2.2")).split("\r\n\r\n");

        assertTrue(replies[0].matches("(?s).*Date: \\w{3}, .* GMT.*") && !replies[0].contains("Age:"), replies[0]);
        assertTrue(replies[1].contains("Age: 0"), replies[1]);
    }

    @Test
    void shouldRefuseARequestThatIsTooLong() throws IOException
    {
        assertEquals(List.of("400"), statusesOf(exchange(request("GET /" + "a".repeat(5_000), "192.0.2.1"))));
    }

    private static String request(final String line, final String forwardedFor)
    {
        return line + " HTTP/1.1\r\nX-Forwarded-For: " + forwardedFor + "\r\n\r\n";
    }

    private String exchange(final String requests) throws IOException
    {
        try (Socket socket = new Socket(LOOPBACK, port))
        {
            socket.setSoTimeout(HANG_MS);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> statusesOf(final String replies)
    {
        return Pattern.compile("HTTP/1.1 (\\d+)").matcher(replies).results().map((it) -> it.group(1)).toList();
    }
}
