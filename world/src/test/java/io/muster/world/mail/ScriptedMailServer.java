package io.muster.world.mail;

import io.muster.node.Await;
import io.muster.node.settings.Settings;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A mail server on a loopback address, whose replies the test chooses. It serves one connection at a time. */
final class ScriptedMailServer implements AutoCloseable
{
    static final String HANG_UP = "";

    /** By the first four letters of a command. */
    final Map<String, String> replies = new ConcurrentHashMap<>(Map.of("DATA", "354 go on"));
    final List<String> messageIds = new CopyOnWriteArrayList<>();
    final List<Socket> connections = new CopyOnWriteArrayList<>();
    final MailSettings settings;
    volatile long confirmsAfterMs;

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    ScriptedMailServer() throws IOException
    {
        settings = new MailSettings(Settings.of(
            null, Map.of("mail.url", "smtp://127.0.0.1:" + server.getLocalPort(), "mail.from", "game@example.com")));
        final Thread thread = new Thread(this::serve, "mail-server");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException
    {
        server.close();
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
        Await.delay(line.equals(".") ? confirmsAfterMs : 0);
        return replies.getOrDefault(line.substring(0, Math.min(4, line.length())), "250 ok");
    }
}
