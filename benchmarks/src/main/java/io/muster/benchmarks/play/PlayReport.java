package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.ProcessKind;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/** The result of {@code muster bench play}, as a table and as JSON. A server that did not run has no keys. */
final class PlayReport
{
    /** Below this share of the planned packets, a server did not carry the same load as the others. */
    private static final double PACKET_SHARE_MIN = 0.9;
    private static final String COST = "usPerPacket";
    private static final int THREADS_MAX = 12;

    private final ObjectNode json = JSON.createObjectNode();
    private final List<String> rows = new ArrayList<>();
    private final List<String> threadRows = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private final Map<PlayServer, PlayMeasurement> runs = new EnumMap<>(PlayServer.class);
    private final int plannedPerSecond;

    PlayReport(final int players, final PlayOptions options)
    {
        plannedPerSecond = 2 * ArenaLoad.RATE * players;
        json.put("players", players).put("warmUpSeconds", options.warmUpSeconds()).put("seconds", options.seconds())
            .put("windows", JointRun.windowsOf(options.seconds()))
            .put("hasStandbys", options.hasStandbys()).put("hasTls", options.hasTls())
            .put("hasDatagrams", options.hasDatagrams())
            .put("processors", Runtime.getRuntime().availableProcessors()).put("valid", true).putArray("notes");
    }

    void add(final PlayServer server, final PlayMeasurement run)
    {
        final PacketCounts counts = run.counts();
        runs.put(server, run);
        rows.add(String.format(Locale.ROOT, "%-16s %10.1f %7.3f %,10.0f %8.1f %8.1f %13.0f %15.3f", server,
            put(server.key(COST), run.usPerPacket(run.countedCores())),
            put(server.key("cores"), run.countedCores()),
            put(server.key("packetsPerSecond"), run.packetsPerSecond()),
            put(server.key("p50Ms"), run.latencyMs(50)),
            put(server.key("p99Ms"), run.latencyMs(99)),
            put(server.key("bytesPerOutput"), counts.outputBytes / (double)counts.outputs),
            put(server.key("playerCores"), run.playerCores())));
        put(server.key("warmedUpSeconds"), run.warmUpSeconds());
        put(server.key("compilerCores"), run.compilerCores());
        if (counts.views > 0)
        {
            sentences.add(String.format(Locale.ROOT, "A player on %s sees %.1f figures.", server,
                put(server.key("seenPerPlayer"), counts.figuresSeen / (double)counts.views)));
        }
        json.put(server.key("inputsLost"), counts.inputsLost);
        require(counts.inputsLost == 0, server + " lost " + counts.inputsLost + " inputs");
        json.put(server.key("inputsLate"), counts.inputsLate);
        require(counts.inputsLate == 0, server + " did not take " + counts.inputsLate + " inputs in time");
        require(run.packetsPerSecond() >= PACKET_SHARE_MIN * plannedPerSecond,
            server + " carried " + Math.round(run.packetsPerSecond()) + " of " + plannedPerSecond + " packets/s");
    }

    /** Compares the servers that have been added. */
    void addRatios()
    {
        for (final PlayServer server :
            List.of(PlayServer.MUSTER, PlayServer.FRONT, PlayServer.SERVE, PlayServer.ENDLESS))
        {
            addRatio(server.key("ratioToColyseus"), server, PlayServer.COLYSEUS);
            addRatio(server.key("ratioToBun"), server, PlayServer.BUN);
            addLatencies(server, PlayServer.COLYSEUS);
            if (server != PlayServer.MUSTER)
            {
                addRatio(server.key("tlsRatioToColyseus"), server, PlayServer.COLYSEUS_TLS);
                addRatio(server.key("tlsRatioToBun"), server, PlayServer.BUN_TLS);
                addLatencies(server, PlayServer.COLYSEUS_TLS);
            }
        }
        addRatio("gameRatioToColyseus", PlayServer.GAME, PlayServer.COLYSEUS_GAME);
        addRatio("gameRatioToBun", PlayServer.GAME, PlayServer.BUN_GAME);
        addLatencies(PlayServer.GAME, PlayServer.COLYSEUS_GAME);
        runs.keySet().stream().filter((server) -> server.isVariant(PlayServer.BASELINE))
            .forEach((baseline) -> addRatio(baseline.base().key("ratioToBaseline"), baseline.base(), baseline));
        addRatio("ratioToFloor", PlayServer.MUSTER, PlayServer.FLOOR);
        addRatio("typedRatio", PlayServer.TYPED, PlayServer.MUSTER);
        if (has(PlayServer.MUSTER) && has(PlayServer.STANDBY))
        {
            sentences.add(String.format(Locale.ROOT,
                "Standbys add %.1f ms to the median, and the game nodes take %.2f times as much.",
                put("standbyAddedMs", number("standbyP50Ms") - number("p50Ms")),
                put("standbyGameRatio", number("standbyGameUsPerPacket") / number("gameUsPerPacket"))));
        }
    }

    private void addRatio(final String key, final PlayServer server, final PlayServer reference)
    {
        if (has(server) && has(reference))
        {
            final CostRatio ratio = CostRatio.of(runs.get(server).windows(), runs.get(reference).windows());
            sentences.add(String.format(Locale.ROOT,
                "A packet on %s costs %.2f times as much as on %s (%.2f to %.2f in %d windows).", server,
                put(key, ratio.value()), reference, put(key + "Min", ratio.min()), put(key + "Max", ratio.max()),
                runs.get(server).windows().size()));
        }
    }

    private void addLatencies(final PlayServer server, final PlayServer colyseus)
    {
        if (has(server) && has(colyseus))
        {
            put(server.key("p50AboveColyseusMs"), number(server.key("p50Ms")) - number(colyseus.key("p50Ms")));
            put(server.key("p99RatioToColyseus"), number(server.key("p99Ms")) / number(colyseus.key("p99Ms")));
        }
    }

    private boolean has(final PlayServer server)
    {
        return runs.containsKey(server) && runs.get(server).countedCores() * runs.get(server).packetsPerSecond() > 0;
    }

    /** True if the run of a server is valid, and its p99 within a limit. */
    boolean isWithin(final PlayServer server, final double p99MsMax)
    {
        return has(server) && json.get("valid").asBoolean() && number(server.key("p99Ms")) <= p99MsMax;
    }

    void addCapacity(final PlayServer server, final int players)
    {
        json.put(server.key("capacity"), players);
        note(String.format(Locale.ROOT, "%s carries %,d players with a p99 of at most %.0f ms.",
            server, players, CapacitySearch.P99_MS_MAX));
        final int ofColyseus = json.path("colyseusCapacity").asInt(json.path("colyseusTlsCapacity").asInt());
        if (json.has("serveCapacity") && ofColyseus > 0)
        {
            put("capacityRatio", number("serveCapacity") / ofColyseus);
        }
    }

    void addNodes(final PlayServer server, final ProcessKind kind, final PlayMeasurement run, final double cores)
    {
        rows.add(String.format(Locale.ROOT, "  %-14s %10.1f %7.3f", kind.plural(),
            put(server.key(kind.word() + "UsPerPacket"), run.usPerPacket(cores)),
            put(server.key(kind.word() + "Cores"), cores)));
    }

    void addThreads(final PlayServer server, final PlayMeasurement run)
    {
        if (!run.threads().isEmpty())
        {
            threadRows.add(
                String.format(Locale.ROOT, "%n%-28s %7s %11s", "threads of " + server, "ms/s", "wake-ups/s"));
        }
        run.threads().stream().limit(THREADS_MAX).forEach((thread) ->
        {
            final double msPerSecond = Math.round(thread.processorNs() / 1e5 / run.seconds()) / 10.0;
            final long wakeUpsPerSecond = Math.round(thread.wakeUps() / run.seconds());
            threadRows.add(
                String.format(Locale.ROOT, "  %-26s %7.1f %,11d", thread.name(), msPerSecond, wakeUpsPerSecond));
            json.withArray(server.key("threads")).addObject().put("name", thread.name())
                .put("msPerSecond", msPerSecond).put("wakeUpsPerSecond", wakeUpsPerSecond);
        });
    }

    void addCapture(final PlayServer server, final long messages, final long dropped, final boolean isSuspended)
    {
        json.put("captureMessages", json.path("captureMessages").asLong() + messages)
            .put("captureDropped", json.path("captureDropped").asLong() + dropped);
        require(dropped == 0, "the capture of " + server + " dropped " + dropped + " messages");
        require(messages > 0 && !isSuspended, "the capture of " + server + " was suspended");
    }

    void addVersions(final PlayServer server, final String versions)
    {
        if (!json.has(server.key("versions")))
        {
            json.put(server.key("versions"), versions);
            sentences.add(server + ": " + versions);
        }
    }

    void note(final String sentence)
    {
        json.withArray("notes").add(sentence);
    }

    ObjectNode json()
    {
        return json;
    }

    void print(final PrintStream out)
    {
        threadRows.forEach(out::println);
        out.printf(Locale.ROOT, "%n%-16s %10s %7s %10s %8s %8s %13s %15s%n",
            "server", "us/packet", "cores", "packets/s", "p50 ms", "p99 ms", "bytes/output", "players' cores");
        rows.forEach(out::println);
        out.println();
        if (json.has(COST))
        {
            out.println("The row of muster is the sum of its session nodes and game nodes.");
        }
        sentences.forEach(out::println);
        json.get("notes").forEach((note) -> out.println(note.asText()));
    }

    /** Marks the run as not valid unless a condition holds. */
    void require(final boolean holds, final String reason)
    {
        if (!holds)
        {
            json.put("valid", false);
            note("The run is not valid: " + reason + ".");
        }
    }

    private double number(final String key)
    {
        return json.get(key).asDouble();
    }

    private double put(final String key, final double value)
    {
        json.put(key, Math.round(value * 1_000) / 1_000.0);
        return value;
    }
}
