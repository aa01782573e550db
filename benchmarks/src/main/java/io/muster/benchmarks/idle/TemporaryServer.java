package io.muster.benchmarks.idle;

import io.muster.console.Muster;
import io.muster.console.local.LocalAdminApi;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A process of {@code muster serve} with its usual JVM flags, at free ports and in a temporary directory. */
public final class TemporaryServer implements AutoCloseable
{
    private static final long READY_MS = 120_000;

    private final PortBlock ports = PortBlock.claim();
    private final Thread hook = new Thread(this::stop, "stop-server");

    private Path folder;
    private Process process;

    /**
     * Returns the id of the process, once it is ready.
     *
     * @param settings as {@code name=value}.
     * @throws CodedException NODE_FAILED with the output of the process.
     */
    public long start(final List<String> settings)
    {
        try
        {
            folder = Files.createTempDirectory("muster-");
            final Path log = folder.resolve("server.log");
            final List<String> command = Muster.inOwnJvm(JvmCommandLine.SERVER);
            command.addAll(
                List.of("serve", "--set", "game.samples=true", "--first-port", String.valueOf(ports.port(0))));
            settings.forEach((setting) -> command.addAll(List.of("--set", setting)));
            command.addAll(List.of("--data", folder.resolve("data").toString()));
            process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            Runtime.getRuntime().addShutdownHook(hook);
            if (!Await.within(READY_MS, () -> !process.isAlive() || read(log).contains("ready server ")) ||
                !process.isAlive())
            {
                throw ErrorCode.NODE_FAILED.exception("the server has not started:\n" + read(log).strip());
            }
            return process.pid();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot start the server: " + ex.getMessage(), ex);
        }
    }

    private static String read(final Path log)
    {
        try
        {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public LocalCluster cluster()
    {
        return BackgroundCluster.find(folder.resolve("data"));
    }

    public AdminClient api()
    {
        final Path data = folder.resolve("data");
        return new AdminClient(LocalAdminApi.url(data), LocalAdminApi.tokenFile(data), null);
    }

    public List<String> playerEndpoints()
    {
        return cluster().playerEndpoints();
    }

    private void stop()
    {
        if (process != null)
        {
            process.destroy();
            process.onExit().join();
        }
        Optional.ofNullable(folder).ifPresent(FileTrees::delete);
    }

    @Override
    public void close()
    {
        stop();
        Runtime.getRuntime().removeShutdownHook(hook);
        ports.close();
    }
}
