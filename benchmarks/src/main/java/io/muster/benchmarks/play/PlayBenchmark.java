package io.muster.benchmarks.play;

import io.muster.benchmarks.GameJarWriter;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts a server, plays on it, adds the result to the report, and stops the server. */
final class PlayBenchmark
{
    private static final int START_TIMEOUT_S = 60;
    /** All servers must carry the same players, so Muster lets none of them wait. */
    private static final String LATE_MAX = "session.lateMax";

    private final int players;
    private final PlayOptions options;
    private final PlayReport report;
    private final ProgressLine progress = new ProgressLine();

    PlayBenchmark(final int players, final PlayOptions options)
    {
        this.players = players;
        this.options = options;
        report = new PlayReport(players, options);
    }

    PlayReport run(final List<PlayServer> servers, final ColyseusServer colyseus)
    {
        try (BenchCertificate tls = options.hasTls() ? new BenchCertificate() : null)
        {
            for (final PlayServer server : servers.stream().distinct().toList())
            {
                progress.printLine("Starting " + server + " for " + players + " players ...");
                switch (server)
                {
                    case MUSTER, STANDBY, TYPED, ENCRYPTED -> runMuster(server, null);
                    case FRONT -> runMuster(server, tls);
                    case COLYSEUS -> runColyseus(colyseus, null);
                    case COLYSEUS_TLS -> runColyseus(colyseus, tls);
                    case SERVE, ENDLESS -> runServe(server, tls);
                    case FLOOR -> runReference(server, FloorServer.command(), FloorServer::reserve, null);
                    default -> runLoop(server);
                }
            }
            return report;
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.LOAD_ENDED, "a server failed: " + ex.getMessage());
        }
        finally
        {
            progress.clear();
        }
    }

    private void runMuster(final PlayServer server, final BenchCertificate tlsOrNull) throws IOException
    {
        final boolean isFront = server == PlayServer.FRONT;
        final boolean hasStandbys = server == PlayServer.STANDBY || isFront && options.hasStandbys();
        final ClusterPlan plan = ClusterPlan.temporary().withAllKinds().capturing()
            .with(ProcessKind.GAME, "game.standbys", String.valueOf(hasStandbys))
            .with(ProcessKind.SESSION, LATE_MAX, "0ms")
            .with(ProcessKind.SESSION, "session.datagrams", String.valueOf(options.hasDatagrams()));
        if (server == PlayServer.ENCRYPTED)
        {
            plan.encrypting();
        }
        settingsOf(tlsOrNull).forEach((name, value) -> plan.with(ProcessKind.SESSION, name, '"' + value + '"'));
        try (LocalCluster cluster = new LocalCluster(isFront ? plan.withFronts().optimizingFronts() : plan, true);
            MusterArenaClient client = newClient(cluster, server, tlsOrNull))
        {
            cluster.start();
            final PlayMeasurement run = play(client, processes(cluster, ProcessKind.values()));
            report.add(server, run, run.coresOf(processes(cluster, ProcessKind.SESSION, ProcessKind.GAME)));
            Stream.of(ProcessKind.values()).filter((kind) -> !isFront || !FrontProcess.runs(kind))
                .forEach((kind) -> report.addNodes(server, kind, run, run.coresOf(processes(cluster, kind))));
            report.require(!hasStandbys || sum(cluster, "standbys") > 0, "no instance had a standby");
            addChecks(client, cluster);
        }
    }

    /** All players have one address. */
    private void runServe(final PlayServer kind, final BenchCertificate tlsOrNull) throws IOException
    {
        final List<String> settings = new ArrayList<>(List.of(
            "session.addressConnectionsMax=10000", LATE_MAX + "=0ms"));
        settingsOf(tlsOrNull).forEach((name, value) -> settings.add(name + "=" + value));
        final Path folder = Files.createTempDirectory("muster-");
        try (TemporaryServer server = new TemporaryServer())
        {
            if (kind == PlayServer.ENDLESS)
            {
                server.addToClassPath(GameJarWriter.write(folder.resolve("arena.jar"), EndlessArena.class));
            }
            final List<ProcessHandle> measured = List.of(ProcessHandle.of(server.start(settings)).orElseThrow());
            try (MusterArenaClient client = newClient(server.cluster(), kind, tlsOrNull))
            {
                final PlayMeasurement run = play(client, measured);
                report.add(kind, run, run.coresOf(measured));
                addChecks(client, server.cluster());
            }
        }
        finally
        {
            FileTrees.delete(folder);
        }
    }

    private static Map<String, String> settingsOf(final BenchCertificate tlsOrNull)
    {
        return tlsOrNull == null ? Map.of() : tlsOrNull.settings();
    }

    private MusterArenaClient newClient(
        final LocalCluster cluster, final PlayServer server, final BenchCertificate tlsOrNull) throws IOException
    {
        return new MusterArenaClient(MusterArenaClient.settingsOf(
            cluster, tlsOrNull == null ? null : tlsOrNull.trust(), options.hasDatagrams()), server);
    }

    private void addChecks(final MusterArenaClient client, final LocalCluster cluster)
    {
        report.require(client.disconnects().isEmpty(), "players lost connections: " + client.disconnects());
        report.require(!options.hasDatagrams() || sum(cluster, "udp_players") > 0, "nobody played over UDP");
        report.addCapture(sum(cluster, "capture_messages_total"), sum(cluster, "capture_dropped_total"),
            sum(cluster, "capture_suspended") > 0);
    }

    private void runLoop(final PlayServer server) throws IOException
    {
        final Path captureDir = Files.createTempDirectory("muster-");
        try
        {
            runReference(server, LoopServer.command(server, captureDir), FloorServer::reserve, null);
        }
        finally
        {
            FileTrees.delete(captureDir);
        }
    }

    private static List<ProcessHandle> processes(final LocalCluster cluster, final ProcessKind... kinds)
    {
        return Arrays.stream(kinds).flatMap((kind) -> cluster.nodes(kind).stream())
            .map((node) -> node.process().orElseThrow()).distinct().toList();
    }

    private static long sum(final LocalCluster cluster, final String counter)
    {
        return cluster.nodes().stream().mapToLong((node) -> cluster.status(node).orElseThrow(
            () -> new CodedException(ErrorCode.LOAD_ENDED, node + " does not reply")).number(counter)).sum();
    }

    private void runColyseus(final ColyseusServer colyseus, final BenchCertificate tlsOrNull) throws IOException
    {
        try
        {
            progress.begin("installing Colyseus");
            report.addColyseusVersions(colyseus.install());
        }
        catch (final IOException ex)
        {
            report.note("Colyseus is skipped: " + ex.getMessage());
            return;
        }
        if (tlsOrNull == null)
        {
            runReference(PlayServer.COLYSEUS, colyseus.command(), ColyseusServer::reserve, null);
            return;
        }
        final SSLContext trust = tlsOrNull.trust();
        runReference(PlayServer.COLYSEUS_TLS, colyseus.command(tlsOrNull),
            (port, room, seat) -> ColyseusServer.reserve(port, room, seat, trust), trust);
    }

    private void runReference(
        final PlayServer server, final ProcessBuilder command, final ReferenceArenaClient.SeatReservation reservation,
        final SSLContext trustOrNull) throws IOException
    {
        final Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (ArenaClient client = new ReferenceArenaClient(
            "127.0.0.1", awaitPort(process), reservation, server.has(PlayServer.LOOP)).secure(trustOrNull))
        {
            final List<ProcessHandle> measured = List.of(process.toHandle());
            final PlayMeasurement run = play(client, measured);
            report.add(server, run, run.coresOf(measured));
        }
        finally
        {
            process.destroyForcibly().onExit().join();
        }
    }

    static int awaitPort(final Process process) throws IOException
    {
        return Integer.parseInt(CompletableFuture
            .supplyAsync(() -> process.inputReader().lines().filter((line) -> line.matches("[0-9]{1,5}")).findFirst())
            .completeOnTimeout(Optional.empty(), START_TIMEOUT_S, TimeUnit.SECONDS).join()
            .orElseThrow(() -> new IOException("its process did not start to listen")));
    }

    private PlayMeasurement play(final ArenaClient client, final List<ProcessHandle> servers) throws IOException
    {
        return new ArenaLoad(client, players, progress).run(options, servers);
    }
}
