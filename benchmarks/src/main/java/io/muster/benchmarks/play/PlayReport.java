package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.ProcessKind;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** The result of {@code muster bench play}, as a table and as JSON. A server that did not run has no keys. */
final class PlayReport
{
    /** Below this share of the planned packets, a server did not carry the same load as the others. */
    private static final double PACKET_SHARE_MIN = 0.9;
    private static final String COST = "usPerPacket";

    private final ObjectNode json = JSON.createObjectNode();
    private final List<String> rows = new ArrayList<>();
    private final int plannedPerSecond;

    PlayReport(final int players, final PlayOptions options)
    {
        plannedPerSecond = 2 * ArenaLoad.RATE * players;
        json.put("players", players).put("warmUpSeconds", options.warmUpSeconds()).put("seconds", options.seconds())
            .put("hasStandbys", options.hasStandbys()).put("hasTls", options.hasTls())
            .put("hasDatagrams", options.hasDatagrams())
            .put("processors", Runtime.getRuntime().availableProcessors()).put("valid", true).putArray("notes");
    }

    /** @param cores of the processes that carry the packets. */
    void add(final PlayServer server, final PlayMeasurement run, final double cores)
    {
        rows.add(String.format(Locale.ROOT, "%-16s %10.1f %7.3f %,10.0f %8.1f %8.1f %13.0f %15.3f", server,
            put(server.key(COST), run.usPerPacket(cores)),
            put(server.key("cores"), cores),
            put(server.key("packetsPerSecond"), run.packetsPerSecond()),
            put(server.key("p50Ms"), run.latencyMs(50)),
            put(server.key("p99Ms"), run.latencyMs(99)),
            put(server.key("bytesPerOutput"), run.bytesPerOutput()),
            put(server.key("playerCores"), run.cores().get(ProcessHandle.current()))));
        put(server.key("warmedUpSeconds"), run.warmUpSeconds());
        put(server.key("compilerCores"), run.compilerCores());
        json.put(server.key("inputsLost"), run.inputsLost());
        require(run.inputsLost() == 0, server + " lost " + run.inputsLost() + " inputs");
        json.put(server.key("inputsLate"), run.inputsLate());
        require(run.inputsLate() == 0, server + " did not take " + run.inputsLate() + " inputs in time");
        require(run.packetsPerSecond() >= PACKET_SHARE_MIN * plannedPerSecond,
            server + " carried " + Math.round(run.packetsPerSecond()) + " of " + plannedPerSecond + " packets/s");
        Stream.of(PlayServer.MUSTER, PlayServer.FRONT, PlayServer.SERVE, PlayServer.ENDLESS)
            .forEach(this::compareWithColyseus);
        if (has(PlayServer.MUSTER) && has(PlayServer.FLOOR))
        {
            put("ratioToFloor", number(COST) / number(PlayServer.FLOOR.key(COST)));
        }
        if (json.has(COST) && json.has(PlayServer.TYPED.key(COST)))
        {
            put("typedRatio", number(PlayServer.TYPED.key(COST)) / number(COST));
        }
    }

    private void compareWithColyseus(final PlayServer server)
    {
        if (has(server) && has(PlayServer.COLYSEUS))
        {
            put(server.key("ratioToColyseus"), number(server.key(COST)) / number("colyseusUsPerPacket"));
            put(server.key("p50AboveColyseusMs"), number(server.key("p50Ms")) - number("colyseusP50Ms"));
            put(server.key("p99RatioToColyseus"), number(server.key("p99Ms")) / number("colyseusP99Ms"));
        }
        if (has(server) && server != PlayServer.MUSTER && has(PlayServer.COLYSEUS_TLS))
        {
            put(server.key("tlsRatioToColyseus"), number(server.key(COST)) / number("colyseusTlsUsPerPacket"));
        }
    }

    private boolean has(final PlayServer server)
    {
        return json.path(server.key(COST)).asDouble() > 0;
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
        if (json.has("serveCapacity") && json.path("colyseusCapacity").asInt() > 0)
        {
            put("capacityRatio", number("serveCapacity") / number("colyseusCapacity"));
        }
    }

    void addNodes(final PlayServer server, final ProcessKind kind, final PlayMeasurement run, final double cores)
    {
        rows.add(String.format(Locale.ROOT, "  %-14s %10.1f %7.3f", kind.plural(),
            put(server.key(kind.word() + "UsPerPacket"), run.usPerPacket(cores)),
            put(server.key(kind.word() + "Cores"), cores)));
        if (json.has("gameUsPerPacket") && json.has("standbyGameUsPerPacket"))
        {
            put("standbyGameRatio", number("standbyGameUsPerPacket") / number("gameUsPerPacket"));
            put("standbyAddedMs", number("standbyP50Ms") - number("p50Ms"));
        }
    }

    void addCapture(final long messages, final long dropped, final boolean isSuspended)
    {
        json.put("captureMessages", messages).put("captureDropped", dropped);
        require(dropped == 0, "the capture dropped " + dropped + " messages");
        require(messages > 0 && !isSuspended, "the capture was suspended");
    }

    void addColyseusVersions(final String versions)
    {
        json.put("colyseusVersions", versions);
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
        out.printf(Locale.ROOT, "%n%-16s %10s %7s %10s %8s %8s %13s %15s%n",
            "server", "us/packet", "cores", "packets/s", "p50 ms", "p99 ms", "bytes/output", "players' cores");
        rows.forEach(out::println);
        out.println();
        if (json.has(COST))
        {
            out.println("The row of muster is the sum of its session nodes and game nodes.");
        }
        printRatio(out, "ratioToColyseus", "", "Colyseus");
        printRatio(out, "ratioToFloor", "", "the floor");
        printRatio(out, "frontRatioToColyseus", " on front nodes", "Colyseus");
        printRatio(out, "serveRatioToColyseus", " on serve", "Colyseus");
        printRatio(out, "endlessRatioToColyseus", " of endless rounds", "Colyseus");
        printRatio(out, "serveTlsRatioToColyseus", " on serve", "Colyseus with TLS");
        if (json.has("typedRatio"))
        {
            out.printf(Locale.ROOT, "A packet of the typed arena costs %.2f times as much.%n", number("typedRatio"));
        }
        if (json.has("standbyAddedMs"))
        {
            out.printf(Locale.ROOT, "Standbys add %.1f ms to the median, and the game nodes take %.2f times as much.%n",
                number("standbyAddedMs"), number("standbyGameRatio"));
        }
        json.get("notes").forEach((note) -> out.println(note.asText()));
    }

    private void printRatio(final PrintStream out, final String key, final String where, final String name)
    {
        if (json.has(key))
        {
            out.printf(Locale.ROOT, "A packet%s costs %.2f times as much as on %s.%n", where, number(key), name);
        }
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
