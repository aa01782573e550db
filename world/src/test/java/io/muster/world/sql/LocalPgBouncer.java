package io.muster.world.sql;

import io.muster.node.Await;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** PgBouncer in transaction mode before a server, with so few sessions that clients meet each other's statements. */
public final class LocalPgBouncer implements AutoCloseable
{
    private static final String PROGRAM = "/usr/sbin/pgbouncer";

    private final Process process;
    private final int port;

    public LocalPgBouncer(final LocalPostgres server) throws IOException
    {
        Assumptions.assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "PgBouncer is not installed");
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            port = socket.getLocalPort();
        }
        final Path users = Files.writeString(
            server.passwordFile().resolveSibling("users"), "\"muster\" \"" + server.password() + "\"\n");
        final Path settings = Files.write(users.resolveSibling("pgbouncer.ini"), List.of("[databases]",
            "* = host=127.0.0.1 port=" + server.port(), "[pgbouncer]", "listen_addr = 127.0.0.1",
            "listen_port = " + port, "unix_socket_dir =", "auth_type = scram-sha-256", "auth_file = " + users,
            "pool_mode = transaction", "default_pool_size = 4", "max_client_conn = 500", "server_idle_timeout = 2",
            "root".equals(System.getProperty("user.name")) ? "user = postgres" : ""));
        process = new ProcessBuilder(PROGRAM, "-q", settings.toString()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        Await.until(30, () -> "PgBouncer listens", this::listens);
    }

    private boolean listens()
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port))
        {
            return socket.isConnected();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    public DatabaseUrl url(final String database)
    {
        return LocalPostgres.url(port, database);
    }

    @Override
    public void close()
    {
        process.destroyForcibly().onExit().join();
    }
}
