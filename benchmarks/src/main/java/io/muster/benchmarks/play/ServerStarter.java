package io.muster.benchmarks.play;

import io.muster.benchmarks.GameJarWriter;
import io.muster.benchmarks.OpenResources;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Starts servers and makes the clients for their players. Stops them all when it is closed, or after a signal. */
final class ServerStarter implements AutoCloseable
{
    private static final int START_TIMEOUT_S = 120;
    /** All servers must carry the same players, so Muster lets none of them wait. */
    private static final String LATE_MAX = "session.lateMax";

    /** The servers, and their files. */
    private final OpenResources resources = new OpenResources();
    /** The hook leaves the clients open, because their threads may still use them. */
    private final OpenResources clients = new OpenResources();
    private final Thread hook = new Thread(resources::close, "stop-servers");
    private final PlayOptions options;
    private BenchCertificate certificate;

    ServerStarter(final PlayOptions options)
    {
        this.options = options;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    StartedServer startCluster(final PlayServer server) throws IOException
    {
        final ClusterPlan plan = ClusterPlan.temporary().withAllKinds().capturing()
            .with(ProcessKind.GAME, "game.standbys", String.valueOf(options.hasStandbys(server)))
            .with(ProcessKind.SESSION, LATE_MAX, "0ms")
            .with(ProcessKind.SESSION, "session.datagrams", String.valueOf(options.hasDatagrams()));
        if (server == PlayServer.ENCRYPTED)
        {
            plan.encrypting();
        }
        tlsSettings(server).forEach((name, value) -> plan.with(ProcessKind.SESSION, name, '"' + value + '"'));
        final LocalCluster cluster = resources.add(
            new LocalCluster(server == PlayServer.FRONT ? plan.withFronts().optimizingFronts() : plan, true));
        cluster.start();
        return connect(server, cluster, null);
    }

    StartedServer startServe(final PlayServer server, final MusterBuild build) throws IOException
    {
        final Path folder = newFolder();
        final Path data = folder.resolve("data");
        final Path log = folder.resolve("server.log");
        final List<String> command = build.serveCommand(gamesOf(server, folder.resolve("game.jar")), data);
        // All players have one address.
        command.addAll(List.of("--stop-with-parent", "--first-port", "" + resources.add(PortBlock.claim()).port(0),
            "--set", "session.addressConnectionsMax=10000", "--set", LATE_MAX + "=0ms"));
        tlsSettings(server).forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        final Process process =
            start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
        if (!Await.within(START_TIMEOUT_S * 1_000L, () -> !process.isAlive() || read(log).contains("ready server ")) ||
            !process.isAlive())
        {
            throw ErrorCode.NODE_FAILED.exception(server + " has not started:\n" + read(log).strip());
        }
        return connect(server, BackgroundCluster.find(data), process.toHandle());
    }

    /** Returns the class path of a server's game. The sample arena runs only on a server without other games. */
    private static List<Path> gamesOf(final PlayServer server, final Path jar) throws IOException
    {
        return switch (server.base())
        {
            case ENDLESS -> List.of(GameJarWriter.write(jar, EndlessArena.class));
            // The jar only registers the generated type. The game's other classes come from the benchmarks.
            case GAME -> List.of(GameJarWriter.write(jar, MeadowType.class),
                Path.of(URI.create(Meadow.class.getProtectionDomain().getCodeSource().getLocation().toString())));
            default -> List.of();
        };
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

    private StartedServer connect(final PlayServer server, final LocalCluster cluster, final ProcessHandle onlyOrNull)
        throws IOException
    {
        return new StartedServer(server, clients.add(new MusterArenaClient(
            MusterArenaClient.settingsOf(cluster, trustOrNull(server), options.hasDatagrams()), server)),
            cluster, onlyOrNull);
    }

    StartedServer startColyseus(final PlayServer server, final ColyseusServer colyseus) throws IOException
    {
        final SSLContext trust = trustOrNull(server);
        return startReference(server, colyseus.command(server, trust == null ? null : certificate()),
            ColyseusServer.matchmaker(trust));
    }

    StartedServer startBare(final PlayServer server) throws IOException
    {
        return startReference(server,
            server == PlayServer.FLOOR ? FloorServer.command() : LoopServer.command(server, newFolder()),
            FloorServer::reserve);
    }

    private StartedServer startReference(
        final PlayServer server, final ProcessBuilder command, final ReferenceArenaClient.SeatReservation reservation)
        throws IOException
    {
        final Process process = start(command.redirectError(ProcessBuilder.Redirect.INHERIT));
        return new StartedServer(server, clients.add(new ReferenceArenaClient(
            "127.0.0.1", awaitPort(process), reservation, server).secure(trustOrNull(server))),
            null, process.toHandle());
    }

    static int awaitPort(final Process process) throws IOException
    {
        return Integer.parseInt(CompletableFuture
            .supplyAsync(() -> process.inputReader().lines().filter((line) -> line.matches("[0-9]{1,5}")).findFirst())
            .completeOnTimeout(Optional.empty(), START_TIMEOUT_S, TimeUnit.SECONDS).join()
            .orElseThrow(() -> new IOException("its process did not start to listen")));
    }

    private Process start(final ProcessBuilder command) throws IOException
    {
        final Process process = command.start();
        resources.add(() ->
        {
            process.destroy();
            process.onExit().completeOnTimeout(process, START_TIMEOUT_S, TimeUnit.SECONDS).join();
            process.destroyForcibly().waitFor();
        });
        return process;
    }

    private Path newFolder() throws IOException
    {
        final Path folder = Files.createTempDirectory("muster-");
        resources.add(() -> FileTrees.delete(folder));
        return folder;
    }

    private Map<String, String> tlsSettings(final PlayServer server) throws IOException
    {
        return options.hasTls(server) ? certificate().settings() : Map.of();
    }

    private SSLContext trustOrNull(final PlayServer server) throws IOException
    {
        return options.hasTls(server) ? certificate().trust() : null;
    }

    private BenchCertificate certificate() throws IOException
    {
        if (certificate == null)
        {
            certificate = resources.add(new BenchCertificate());
        }
        return certificate;
    }

    @Override
    public void close()
    {
        clients.close();
        resources.close();
        Runtime.getRuntime().removeShutdownHook(hook);
    }
}
