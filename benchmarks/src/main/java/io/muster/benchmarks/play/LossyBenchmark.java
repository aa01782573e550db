package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import io.muster.console.Muster;
import io.muster.console.command.ForegroundProcess;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code bench play --lossy}: the time from an input to its output on a bad link, for each transport. */
final class LossyBenchmark
{
    static final int PLAYERS = 64;

    private static final double LOSS = 0.05;
    private static final String INSIDE = "muster.bench.inside";

    private final ObjectNode json = JsonNodeFactory.instance.objectNode();
    private final List<String> rows = new ArrayList<>();
    private final ProgressLine progress = new ProgressLine();
    private final int players;
    private final PlayOptions options;

    LossyBenchmark(final int players, final PlayOptions options)
    {
        this.players = players;
        this.options = options;
        json.put("players", players).put("seconds", options.seconds()).put("roundTripMs", LossyLink.ROUND_TRIP_MS)
            .put("loss", LOSS).put("valid", true);
    }

    static boolean isInside()
    {
        return Boolean.getBoolean(INSIDE);
    }

    /** Runs the command again in a network namespace of its own, where npm could not install Colyseus. */
    static int rerunInside(final ColyseusServer colyseus, final List<String> arguments)
    {
        try
        {
            colyseus.install();
            if (new ProcessBuilder("unshare", "--net", "true").start().onExit().join().exitValue() != 0)
            {
                throw new IOException("a network namespace needs root");
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("--lossy cannot run beside Colyseus here: " + ex.getMessage());
        }
        final List<String> command =
            new ArrayList<>(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
        command.addAll(Muster.inOwnJvm(List.of("-XX:+UseSerialGC", "-D" + INSIDE + "=true")));
        command.addAll(arguments);
        return ForegroundProcess.run(command);
    }

    ObjectNode run(final ColyseusServer colyseus)
    {
        try
        {
            runMuster("clean", "datagrams without loss", 0, true);
            runMuster("lossy", "datagrams", LOSS, true);
            runMuster("webSocket", "WebSocket", LOSS, false);
            runColyseus(colyseus);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("a server or the link failed: " + ex.getMessage());
        }
        finally
        {
            progress.clear();
        }
        final double p99Ms = json.get("lossyP99Ms").asDouble();
        final double ratio = put("lossyP99RatioToColyseus", p99Ms / json.get("colyseusP99Ms").asDouble());
        final double aboveMs = put("lossyP99AboveCleanMs", p99Ms - json.get("cleanP99Ms").asDouble());
        System.out.printf(Locale.ROOT, "%nFrom an input to its output, with a round trip of %d ms and %.0f %% loss " +
            "each way:%n%-24s %8s %8s %12s%n",
            LossyLink.ROUND_TRIP_MS, 100 * LOSS, "", "p50 ms", "p99 ms", "inputs lost");
        rows.forEach(System.out::println);
        System.out.printf(Locale.ROOT, "%nWith datagrams the p99 is %.2f times that of Colyseus, and %.0f ms above " +
            "that without loss.%n", ratio, aboveMs);
        return json;
    }

    private void runMuster(final String key, final String title, final double loss, final boolean hasDatagrams)
        throws IOException
    {
        progress.printLine("Starting serve for " + title + " ...");
        final LossyLink link = new LossyLink(loss);
        try (link; TemporaryServer server = new TemporaryServer())
        {
            server.start(List.of("session.host=" + LossyLink.NEAR, "session.playerHost=" + LossyLink.FAR,
                "session.plainAllowed=true"));
            final LocalNode node = server.cluster().nodes(ProcessKind.SESSION).get(0);
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes =
                List.of(SessionNode.of("ws://" + LossyLink.FAR + ":" + node.spec().webSocketPort()));
            settings.datagrams = hasDatagrams;
            try (ArenaClient client = new MusterArenaClient(settings, PlayServer.SERVE))
            {
                play(key, title, PlayServer.SERVE, client);
            }
            if (hasDatagrams && server.cluster().status(node).orElseThrow().number("datagrams_received_total") == 0)
            {
                throw new IOException("nobody played over UDP");
            }
        }
    }

    private void runColyseus(final ColyseusServer colyseus) throws IOException
    {
        progress.printLine("Starting Colyseus ...");
        final LossyLink link = new LossyLink(LOSS);
        final ProcessBuilder command =
            colyseus.command(PlayServer.COLYSEUS, null).redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().put("ARENA_HOST", "0.0.0.0");
        final Process process = command.start();
        try (link; ArenaClient client = new ReferenceArenaClient(
            LossyLink.FAR, ServerStarter.awaitPort(process), ColyseusServer.matchmaker(null), PlayServer.COLYSEUS))
        {
            play("colyseus", "Colyseus", PlayServer.COLYSEUS, client);
        }
        finally
        {
            process.destroyForcibly().onExit().join();
        }
    }

    private void play(final String key, final String title, final PlayServer server, final ArenaClient client)
    {
        final ServerMeter meter = new ServerMeter(new ArenaLoad(server, client, players), List.of(), List.of());
        final PlayMeasurement run = new JointRun(List.of(meter), progress).run(options, () -> {}).getFirst();
        final PacketCounts counts = run.counts();
        rows.add(String.format(Locale.ROOT, "%-24s %8.1f %8.1f %12d", title,
            put(key + "P50Ms", run.latencyMs(50)), put(key + "P99Ms", run.latencyMs(99)), counts.inputsLost));
        json.put(key + "InputsLost", counts.inputsLost)
            .put("valid", json.get("valid").asBoolean() && counts.inputsLost + counts.inputsLate == 0);
    }

    private double put(final String key, final double value)
    {
        json.put(key, Math.round(value * 1_000) / 1_000.0);
        return value;
    }
}
