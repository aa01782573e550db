package io.muster.world.mail;

import io.muster.node.Await;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import static io.muster.world.mail.ScriptedMailServer.HANG_UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SmtpClientTest
{
    private static final String ADA = "ada@example.org";
    private static final MailText TEXT = new MailText("Code", "12345");

    private final ScriptedMailServer server = new ScriptedMailServer();
    private final SmtpClient client = new SmtpClient(server.settings);

    SmtpClientTest() throws IOException
    {
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(client, server);
    }

    @Test
    void shouldLogInWithTheDecodedUserOfTheUrl()
    {
        assertEquals("games+mail@example.com", new MailSettings(Settings.of(null, Map.of("mail.from", ADA,
            "mail.url", "smtp://games%2Bmail%40example.com@localhost", "mail.passwordFile", "unread"))).server.user());
    }

    @Test
    void shouldKeepItsConnectionAndReplaceOneThatTheServerHasClosed() throws Exception
    {
        send();
        send();
        assertEquals(1, server.connections.size());

        server.connections.get(0).close();

        assertEquals(Optional.empty(), send());
        assertEquals(List.of(2, 3), List.of(server.connections.size(), server.messageIds.size()));
    }

    @Test
    void shouldCountAConfirmedMailAsSentWhateverFollows() throws IOException
    {
        server.replies.put("QUIT", HANG_UP);

        new OperatorMail(server.settings).send(ADA, "Disk\r\nBcc: b", "full");

        assertEquals(1, server.messageIds.size());
    }

    @Test
    void shouldRepeatAnUnconfirmedMailOnceWithItsId()
    {
        server.replies.put(".", HANG_UP);
        final Counters counters = new Counters();
        try (Mailer mailer = new Mailer(server.settings, () -> 0, counters, (line) -> {}))
        {
            mailer.send(ADA, TEXT, Long.MAX_VALUE);

            Await.until(60, () -> "the end of the mail", () -> counters.value("mails_failed_total") == 1);
        }

        assertEquals(List.of(server.messageIds.get(0), server.messageIds.get(0)), server.messageIds);
    }

    @Test
    void shouldDropARefusedRecipientButKeepAMailThatIsNotRelayed() throws Exception
    {
        server.replies.put("RCPT", "550 5.7.1 <Ada@example.org>: blocked by policy");
        final String reason = send().orElseThrow();
        assertTrue(reason.contains("550 5.7.1 <RECIPIENT>"), reason);

        server.replies.put("RCPT", "550 5.1.1 unknown user, says relay.example.org");
        assertTrue(send().isPresent());

        for (final String reply : List.of("554 5.7.1 <ada@example.org>: Relay access denied",
            "550 5.7.1 Unable to relay", "550 We do not relay.", "554 5.7.1 Client host rejected: Access denied"))
        {
            server.replies.put("RCPT", reply);
            assertFalse(assertThrows(IOException.class, this::send).getMessage().contains(ADA));
        }
        server.replies.put("RCPT", "450 4.2.0 greylisted");
        assertThrows(SmtpClient.RecipientBusy.class, this::send);

        assertEquals(1, server.connections.size());
    }

    @Test
    void shouldPauseAllMailsAfterAFailureOfTheServer()
    {
        server.replies.put("MAIL", "454 4.7.0 too many logins");
        final AtomicInteger attempts = new AtomicInteger();

        Await.until(60, () -> "an attempt without a connection", () ->
        {
            assertTrue(assertThrows(IOException.class, this::send).getMessage().contains("454 4.7.0"));
            return attempts.incrementAndGet() > server.connections.size();
        });
    }

    private Optional<String> send() throws Exception
    {
        return client.send(client.messageOf(ADA, TEXT, false));
    }
}
