package io.muster.benchmarks.redis;

import org.agrona.IoUtil;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The Redis server of this machine, started on loopback with a free port.
 * <p>
 * It runs under a shell that terminates it when this process has ended for any reason.
 */
public final class RedisServer implements AutoCloseable
{
    /** The persistence of a server. */
    public enum Persistence
    {
        NONE("no"),
        /** An append-only file that is synced once a second. */
        EVERY_SECOND("yes");

        private final String appendOnly;

        Persistence(final String appendOnly)
        {
            this.appendOnly = appendOnly;
        }
    }

    private static final String NAME = "redis-server";
    private static final String HOST = "127.0.0.1";
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long STOP_SECONDS = 10;
    private static final int TIMEOUT_MS = 300_000;
    private static final String SCRIPT = "\"$@\" & read -r ignored; kill $!; wait $!";

    private final Path dir;
    private final int port;
    private final Process shell;

    /** @throws UncheckedIOException when it cannot be started. */
    public RedisServer(final Persistence persistence)
    {
        try
        {
            dir = Files.createTempDirectory("muster-redis-");
            port = freePort();
            shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "redis", program().toString(),
                "--bind", HOST, "--port", Integer.toString(port), "--dir", dir.toString(),
                "--save", "", "--appendonly", persistence.appendOnly,
                "--appendfsync", "everysec", "--daemonize", "no")
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** True if there is a Redis server on the PATH of this process. */
    public static boolean isInstalled()
    {
        return program() != null;
    }

    /** Connects as soon as the server accepts connections. */
    public Jedis connect()
    {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (true)
        {
            try
            {
                return new Jedis(HOST, port, TIMEOUT_MS);
            }
            catch (final JedisConnectionException ex)
            {
                if (!shell.isAlive() || System.nanoTime() - deadlineNs > 0)
                {
                    throw new IllegalStateException(NAME + " does not accept connections; its output: " + output(), ex);
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Returns the processor time that the server has used so far, without the forks that rewrite its file. */
    public long processorNs()
    {
        return shell.children()
            .mapToLong((process) -> process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L)).sum();
    }

    /** Returns the address of the server. Use it after {@link #connect}. */
    InetSocketAddress address()
    {
        return new InetSocketAddress(HOST, port);
    }

    @Override
    public void close()
    {
        try
        {
            shell.getOutputStream().close();
            if (!shell.waitFor(STOP_SECONDS, TimeUnit.SECONDS))
            {
                shell.descendants().forEach(ProcessHandle::destroyForcibly);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        IoUtil.delete(dir.toFile(), true);
    }

    private Path log()
    {
        return dir.resolve("redis.log");
    }

    private String output()
    {
        try
        {
            return Files.readString(log());
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    private static Path program()
    {
        final String directories = System.getenv().getOrDefault("PATH", "");
        return Stream.of(directories.split(File.pathSeparator))
            .filter((directory) -> !directory.isEmpty())
            .map((directory) -> Path.of(directory, NAME))
            .filter(Files::isExecutable)
            .findFirst().orElse(null);
    }

    private static int freePort() throws IOException
    {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST)))
        {
            return socket.getLocalPort();
        }
    }
}
