package io.muster.failover.fault.engine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An engine server that its players control. A connection sends a path and a body, each in a line; the server passes
 * them to its SDK, and returns the reply. It needs only the JDK, so its one class file is a whole build.
 */
public final class StandInServer
{
    private static final long HEALTH_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int CRASH_STATUS = 3;

    private StandInServer()
    {
    }

    /** @param args the port; and optionally a vice, with a file from whose creation on new servers have that vice. */
    public static void main(final String[] args) throws IOException
    {
        final String vice = args.length > 2 && Files.exists(Path.of(args[2])) ? args[1] : "";
        System.out.println("the variables are " + new TreeSet<>(System.getenv().keySet()));
        if (vice.equals("crash"))
        {
            crash();
        }
        final ServerSocket players = new ServerSocket(Integer.parseInt(args[0]), 0, InetAddress.getLoopbackAddress());
        new Thread(() -> serve(players)).start();
        if (!vice.equals("late"))
        {
            request("/ready", "{}");
        }
        if (vice.equals("flood"))
        {
            final String lines = "a line\n".repeat(10_000);
            new Thread(() -> Stream.generate(() -> lines).forEach(System.out::print)).start();
        }
        while (!vice.equals("hang"))
        {
            request("/health", "{}");
            LockSupport.parkNanos(HEALTH_NS);
        }
    }

    private static void crash()
    {
        System.out.println("the last words");
        Runtime.getRuntime().halt(CRASH_STATUS);
    }

    private static void serve(final ServerSocket players)
    {
        while (true)
        {
            try (Socket player = players.accept())
            {
                final BufferedReader lines = new BufferedReader(new InputStreamReader(player.getInputStream(), UTF_8));
                final String path = lines.readLine();
                if ("crash".equals(path))
                {
                    crash();
                }
                player.getOutputStream().write(request(path, lines.readLine()).getBytes(UTF_8));
            }
            catch (final IOException ex)
            {
                System.out.println(ex);
            }
        }
    }

    /** @param body empty for a GET. */
    private static String request(final String path, final String body) throws IOException
    {
        final HttpURLConnection http = (HttpURLConnection)URI
            .create("http://127.0.0.1:" + System.getenv("AGONES_SDK_HTTP_PORT") + path).toURL().openConnection();
        http.setDoOutput(body != null && !body.isEmpty());
        if (http.getDoOutput())
        {
            http.getOutputStream().write(body.getBytes(UTF_8));
        }
        final boolean isOk = http.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream reply = isOk ? http.getInputStream() : http.getErrorStream())
        {
            return new String(reply.readAllBytes(), UTF_8);
        }
    }
}
