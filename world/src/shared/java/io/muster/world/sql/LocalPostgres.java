package io.muster.world.sql;

import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A PostgreSQL server in a temporary directory, for tests, benchmarks and drills. It listens on the loopback address,
 * asks for a password, and forces each commit to the disk. The programs are those in the system property
 * {@code muster.postgres}, or else Debian's, or else those on the path. PostgreSQL refuses to run as root, so root runs
 * them as the user {@code postgres}.
 */
public final class LocalPostgres implements AutoCloseable
{
    private static final String USER = "muster";
    private static final String SYSTEM_USER = "postgres";
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    private static final int START_S = 60;

    private final String password;
    private final Thread onExit = new Thread(this::remove);
    private final Path directory;
    private final int port;

    private Process server;

    /**
     * Creates and starts a server.
     *
     * @throws CodedException DATABASE_UNUSABLE if PostgreSQL is not installed or does not start.
     */
    public LocalPostgres()
    {
        this(null);
    }

    /** Creates and starts a synchronous standby of a server, or a server of its own for null. */
    public LocalPostgres(final LocalPostgres primary)
    {
        password = primary == null ? UUID.randomUUID().toString() : primary.password;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            port = socket.getLocalPort();
            directory = Files.createTempDirectory("muster-postgres");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        Runtime.getRuntime().addShutdownHook(onExit);
        try
        {
            prepareDirectory();
            if (primary == null)
            {
                await(run("initdb", "-D", "data", "-U", USER, "-A", "scram-sha-256", "--pwfile=" + passwordFile(),
                    "-E", "UTF8", "--no-locale", "--no-sync"));
                start();
            }
            else
            {
                follow(primary);
            }
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    /** True if the programs of PostgreSQL can be found. */
    public static boolean isInstalled()
    {
        return programs() != null;
    }

    private static Path programs()
    {
        final Stream<String> debian = IntStream.iterate(30, (version) -> version > 11, (version) -> version - 1)
            .mapToObj((version) -> "/usr/lib/postgresql/" + version + "/bin");
        return Stream.of(Stream.ofNullable(System.getProperty("muster.postgres")), debian,
            Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))).flatMap((names) -> names).map(Path::of)
            .filter((path) -> Files.isExecutable(path.resolve("initdb"))).findFirst().orElse(null);
    }

    private void prepareDirectory()
    {
        if (!isInstalled())
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception("PostgreSQL is not installed; install the package postgresql");
        }
        try
        {
            DurableFiles.writeSecret(passwordFile(), password);
            for (final Path path : IS_ROOT ? List.of(directory, passwordFile()) : List.<Path>of())
            {
                Files.setOwner(
                    path, path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(SYSTEM_USER));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void await(final Process program)
    {
        if (program.onExit().join().exitValue() != 0)
        {
            throw failure();
        }
    }

    /** Replaces the files of this stopped server by a copy of a primary, whose commits then wait for this server. */
    public void follow(final LocalPostgres primary)
    {
        IoUtil.delete(directory.resolve("data").toFile(), true);
        await(run("pg_basebackup", "-D", "data", "-R", "-c", "fast", "--no-sync", "-d",
            "host=127.0.0.1 port=" + primary.port + " user=" + USER + " password=" + password));
        start();
        primary.set("synchronous_standby_names", "*");
        Await.until(START_S, () -> "the standby is synchronous",
            () -> primary.query("SELECT 1 FROM pg_stat_replication WHERE sync_state = 'sync'"));
    }

    /** Makes this standby a primary, and waits until it accepts writes. */
    public void promote()
    {
        set("synchronous_standby_names", "");
        query("SELECT pg_promote()");
    }

    /** Changes a setting of the running server. */
    public void set(final String name, final String value)
    {
        query("ALTER SYSTEM SET " + name + " = '" + value + "'");
        query("SELECT pg_reload_conf()");
    }

    /** Runs a statement. @return true if it has returned a row. */
    private boolean query(final String text)
    {
        try (Connection connection = connect("postgres");
            Statement statement = connection.createStatement())
        {
            return statement.execute(text) && statement.getResultSet().next();
        }
        catch (final SQLException ex)
        {
            throw SqlErrors.of(url(port, "postgres"), ex, false);
        }
    }

    /** Starts the server again after {@link #kill}, and waits until it has recovered. */
    public synchronized void start()
    {
        server = run("postgres", "-D", "data", "-p", Integer.toString(port), "-h", "127.0.0.1", "-k", "",
            "-c", "fsync=on", "-c", "shared_buffers=64MB", "-c", "dynamic_shared_memory_type=mmap");
        Await.until(START_S, () -> "PostgreSQL accepts connections", () -> !server.isAlive() || isReady());
        if (!server.isAlive())
        {
            throw failure();
        }
    }

    private boolean isReady()
    {
        try (Connection connection = connect("postgres"))
        {
            return connection.isValid(1);
        }
        catch (final SQLException starting)
        {
            return false;
        }
    }

    private Process run(final String program, final String... arguments)
    {
        final List<String> command = new ArrayList<>(!IS_ROOT ? List.of() :
            List.of("setpriv", "--reuid", SYSTEM_USER, "--regid", SYSTEM_USER, "--init-groups"));
        command.add(programs().resolve(program).toAbsolutePath().toString());
        command.addAll(List.of(arguments));
        try
        {
            return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(directory.resolve("log").toFile())).start();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception("cannot run " + program + ": " + ex.getMessage());
        }
    }

    private RuntimeException failure()
    {
        try
        {
            final List<String> lines = Files.readAllLines(directory.resolve("log"));
            return ErrorCode.DATABASE_UNUSABLE.exception("PostgreSQL does not start: " +
                String.join(" ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
        }
        catch (final IOException ex)
        {
            return new UncheckedIOException(ex);
        }
    }

    /** Creates an empty database. @param name lower case letters, digits and underscores. */
    public DatabaseUrl createDatabase(final String name)
    {
        query("CREATE DATABASE " + name);
        return url(port, name);
    }

    /** Opens a plain connection to a database. */
    public Connection connect(final String name) throws SQLException
    {
        return new PostgresServer(DatabaseUrl.parse("the URL", url(port, name) + "&targetServerType=any"))
            .dataSource(() -> password).getConnection();
    }

    /** Returns the URL of a database at the server's port, or at that of a proxy. */
    public static DatabaseUrl url(final int port, final String name)
    {
        return DatabaseUrl.parse("the URL", "postgresql://127.0.0.1:" + port + "/" + name + "?user=" + USER);
    }

    public int port()
    {
        return port;
    }

    public String password()
    {
        return password;
    }

    /** Returns a file for {@code store.passwordFile}. */
    public Path passwordFile()
    {
        return directory.resolve("password");
    }

    /** Ends all processes of the server with SIGKILL, so that its next start has to recover. */
    public synchronized void kill()
    {
        final List<ProcessHandle> children = server.descendants().toList();
        server.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        // A process without a command has ended, and only waits to be reaped.
        Await.until(START_S, () -> "the processes of PostgreSQL end",
            () -> children.stream().noneMatch((child) -> child.isAlive() && child.info().command().isPresent()));
    }

    /** Stops the server, and deletes its files. */
    @Override
    public void close()
    {
        remove();
        try
        {
            Runtime.getRuntime().removeShutdownHook(onExit);
        }
        catch (final IllegalStateException ignored)
        {
            // The process is ending, and the hook finds nothing left to do.
        }
    }

    private synchronized void remove()
    {
        if (server != null && server.isAlive())
        {
            run("pg_ctl", "-D", "data", "-m", "immediate", "stop").onExit().join();
        }
        IoUtil.delete(directory.toFile(), true);
    }
}
