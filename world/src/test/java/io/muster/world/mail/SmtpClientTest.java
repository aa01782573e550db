package io.muster.world.mail;

import io.muster.node.Await;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A mail server on a loopback address, whose replies the test chooses. */
class SmtpClientTest
{
    private static final String ADA = "ada@example.org";
    private static final MailText TEXT = new MailText("Code", "12345");
    private static final String HANG_UP = "";

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    /** By the first four letters of a command. */
    private final Map<String, String> replies = new ConcurrentHashMap<>(Map.of("DATA", "354 go on"));
    private final List<String> messageIds = new CopyOnWriteArrayList<>();
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final MailSettings settings = new MailSettings(Settings.of(
        null, Map.of("mail.url", "smtp://127.0.0.1:" + server.getLocalPort(), "mail.from", "game@example.com")));
    private final SmtpClient client = new SmtpClient(settings);

    SmtpClientTest() throws IOException
    {
        final Thread thread = new Thread(this::serve, "mail-server");
        thread.setDaemon(true);
        thread.start();
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(client, server);
    }

    @Test
    void shouldKeepItsConnectionAndReplaceOneThatTheServerHasClosed() throws Exception
    {
        send();
        send();
        assertEquals(1, connections.size());

        connections.get(0).close();

        assertEquals(Optional.empty(), send());
        assertEquals(List.of(2, 3), List.of(connections.size(), messageIds.size()));
    }

    @Test
    void shouldCountAConfirmedMailAsSentWhateverFollows() throws IOException
    {
        replies.put("QUIT", HANG_UP);

        new OperatorMail(settings).send(ADA, "Disk\r\nBcc: b", "full");

        assertEquals(1, messageIds.size());
    }

    @Test
    void shouldRepeatAnUnconfirmedMailOnceWithItsId()
    {
        replies.put(".", HANG_UP);
        final Counters counters = new Counters();
        try (Mailer mailer = new Mailer(settings, () -> 0, counters, (line) -> {}))
        {
            mailer.send(ADA, TEXT, Long.MAX_VALUE);

            Await.until(60, () -> "the end of the mail", () -> counters.value("mails_failed_total") == 1);
        }

        assertEquals(List.of(messageIds.get(0), messageIds.get(0)), messageIds);
    }

    @Test
    void shouldDropARefusedRecipientButKeepAMailThatIsNotRelayed() throws Exception
    {
        replies.put("RCPT", "550 5.7.1 <Ada@example.org>: blocked by policy");
        final String reason = send().orElseThrow();
        assertTrue(reason.contains("550 5.7.1 <RECIPIENT>"), reason);

        replies.put("RCPT", "554 5.7.1 <ada@example.org>: Relay access denied");
        assertFalse(assertThrows(IOException.class, this::send).getMessage().contains(ADA));
        replies.put("RCPT", "450 4.2.0 greylisted");
        assertThrows(SmtpClient.RecipientBusy.class, this::send);

        assertEquals(1, connections.size());
    }

    @Test
    void shouldPauseAllMailsAfterAFailureOfTheServer()
    {
        replies.put("MAIL", "454 4.7.0 too many logins");
        final AtomicInteger attempts = new AtomicInteger();

        Await.until(60, () -> "an attempt without a connection", () ->
        {
            assertTrue(assertThrows(IOException.class, this::send).getMessage().contains("454 4.7.0"));
            return attempts.incrementAndGet() > connections.size();
        });
    }

    private Optional<String> send() throws Exception
    {
        return client.send(client.messageOf(ADA, TEXT, false));
    }

    private void serve()
    {
        while (!server.isClosed())
        {
            try (Socket socket = server.accept(); Scanner lines = new Scanner(socket.getInputStream()))
            {
                connections.add(socket);
                final PrintStream out = new PrintStream(socket.getOutputStream(), true);
                for (String reply = "220 ready"; !reply.equals(HANG_UP); reply = replyTo(lines, reply))
                {
                    out.print(reply + "\r\n");
                }
            }
            catch (final IOException | RuntimeException ex)
            {
                // The client or the test has closed the socket.
            }
        }
    }

    private String replyTo(final Scanner lines, final String lastReply)
    {
        String line = lines.nextLine();
        for (; lastReply.startsWith("354") && !line.equals("."); line = lines.nextLine())
        {
            if (line.startsWith("Message-ID"))
            {
                messageIds.add(line);
            }
        }
        return replies.getOrDefault(line.substring(0, Math.min(4, line.length())), "250 ok");
    }
}
