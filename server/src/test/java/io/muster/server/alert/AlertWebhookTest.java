package io.muster.server.alert;

import io.muster.node.status.HttpCaller;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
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
}
