package io.muster.benchmarks.play;

import io.muster.node.error.ErrorCode;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts the servers, plays on all of them at the same time, checks the runs, and reports them. */
final class PlayBenchmark
{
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
        try (ServerStarter starter = new ServerStarter(options))
        {
            final List<StartedServer> started = new ArrayList<>();
            for (final PlayServer server : servers)
            {
                progress.printLine("Starting " + server + " for " + players + " players ...");
                start(starter, server, colyseus).ifPresent(started::add);
            }
            if (!started.isEmpty())
            {
                play(started);
            }
            return report;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("a server failed: " + ex.getMessage());
        }
        finally
        {
            progress.clear();
        }
    }

    private Optional<StartedServer> start(
        final ServerStarter starter, final PlayServer server, final ColyseusServer colyseus) throws IOException
    {
        return Optional.ofNullable(switch (server.base())
        {
            case MUSTER, STANDBY, TYPED, ENCRYPTED, FRONT -> starter.startCluster(server);
            case SERVE, ENDLESS, GAME -> starter.startServe(
                server, server.isVariant(PlayServer.BASELINE) ? options.baselineOrNull() : MusterBuild.own());
            case COLYSEUS -> install(server, colyseus) ? starter.startColyseus(server, colyseus) : null;
            case BUN -> install(server, colyseus.onBun()) ? starter.startColyseus(server, colyseus.onBun()) : null;
            default -> starter.startBare(server);
        });
    }

    private boolean install(final PlayServer server, final ColyseusServer colyseus)
    {
        try
        {
            progress.begin("installing " + colyseus);
            report.addVersions(server.base(), colyseus.install());
            return true;
        }
        catch (final IOException ex)
        {
            report.note(colyseus + " is skipped: " + ex.getMessage());
            return false;
        }
    }

    private void play(final List<StartedServer> servers)
    {
        final List<ServerMeter> meters = servers.stream().map((it) -> new ServerMeter(
            new ArenaLoad(it.server(), it.client(), players),
            it.processes(ProcessKind.values()), it.processes(ProcessKind.SESSION, ProcessKind.GAME))).toList();
        final List<PlayMeasurement> runs =
            new JointRun(meters, progress).run(options, () -> servers.forEach(this::checkGauges));
        for (int i = 0; i < servers.size(); i++)
        {
            add(servers.get(i), runs.get(i));
        }
        report.addRatios();
    }

    /** These gauges fall when the players stop. */
    private void checkGauges(final StartedServer started)
    {
        if (started.clusterOrNull() != null)
        {
            final PlayServer server = started.server();
            report.require(
                !options.hasDatagrams() || started.sum("udp_players") > 0, "nobody played over UDP on " + server);
            report.require(
                !options.hasStandbys(server) || started.sum("standbys") > 0, "no instance had a standby on " + server);
        }
    }

    private void add(final StartedServer started, final PlayMeasurement run)
    {
        final PlayServer server = started.server();
        report.add(server, run);
        if (started.processOrNull() == null)
        {
            Stream.of(ProcessKind.values()).filter((kind) -> server != PlayServer.FRONT || !FrontProcess.runs(kind))
                .forEach((kind) -> report.addNodes(server, kind, run, run.coresOf(started.processes(kind))));
        }
        if (started.client() instanceof final MusterArenaClient client)
        {
            report.addThreads(server, run);
            report.require(
                client.disconnects().isEmpty(), "players lost connections to " + server + ": " + client.disconnects());
            report.addCapture(server, started.sum("capture_messages_total"), started.sum("capture_dropped_total"),
                started.sum("capture_suspended") > 0);
        }
    }
}
