package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replies of a node that refuses a request, or is killed during it. */
class StatusClientTest
{
    private static final byte[] NO_BODY = {};

    private final StatusClient client = new StatusClient(Path.of("no-token"));
    private final AtomicInteger requests = new AtomicInteger();
    private ServerSocket server;

    @AfterEach
    void stop() throws IOException
    {
        server.close();
    }

    @Test
    void shouldNotRepeatACommandThatGotNoReply() throws IOException
    {
        assertEquals(Optional.empty(), client.command(nodeThatReplies(""), "/snapshot", NO_BODY));
        assertEquals(1, requests.get());
    }

    @Test
    void shouldIgnoreHalfAPage() throws IOException
    {
        final NodeSpec node = nodeThatReplies("HTTP/1.1 200 OK\r\nContent-Length: 8\r\nConnection: close\r\n\r\nhalf");

        assertEquals(Optional.empty(), client.text(node, "/metrics"));
    }

    @Test
    void shouldReportWhyACommandWasRefused() throws IOException
    {
        final NodeSpec node =
            nodeThatReplies("HTTP/1.1 400 Bad Request\r\nContent-Length: 8\r\nConnection: close\r\n\r\ntoo long");

        final CodedException ex = assertThrows(CodedException.class, () -> client.command(node, "/begin", NO_BODY));
        assertTrue(ex.getMessage().contains("too long"), ex::getMessage);
    }

    @Test
    void shouldNotTakeANodeThatNeedsTheKeyForOneThatIsDown() throws IOException
    {
        final LocalCluster cluster = LocalCluster.elsewhere(List.of(nodeThatReplies(
            "HTTP/1.1 426 Upgrade Required\r\nContent-Length: 5\r\nConnection: close\r\n\r\nM0162")), client);

        assertEquals(ErrorCode.PAGE_KEY_DIFFERS,
            assertThrows(CodedException.class, cluster::requireStatusAccess).error());
    }

    private NodeSpec nodeThatReplies(final String reply) throws IOException
    {
        server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        new Thread(() -> serve(reply), "node").start();
        return NodeSpec.elsewhere(ProcessKind.MASTER, 0, 0, "127.0.0.1", server.getLocalPort());
    }

    private void serve(final String reply)
    {
        while (!server.isClosed())
        {
            try (Socket socket = server.accept())
            {
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).lines()
                    .anyMatch(String::isEmpty);
                requests.incrementAndGet();
                socket.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
            }
            catch (final IOException closed)
            {
                return;
            }
        }
    }
}
