package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** Prints the results of a drill as a table, and as JSON. */
final class DrillReport
{
    private static final String HEAD = "%-25s %8s %15s %14s %13s %13s %12s %6s %10s  %-6s  %s%n";
    private static final String LINE = "%-25s %8d %,12d ms %,11d ms %,10d ms %,10d ms %,12d %6d %10d  %-6s  %s%n";

    private final List<DrillResult> rows;

    DrillReport(final List<DrillResult> rows)
    {
        this.rows = rows;
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT,
            HEAD, "fault", "injected", "control gap p50", "max", "play gap p50", "play gap max", "acknowledged", "lost",
            "duplicated", "speed", "verdict");
        for (final DrillResult row : rows)
        {
            out.printf(Locale.ROOT, LINE, row.fault(), row.injected(), row.controlGapP50Ms(), row.controlGapMaxMs(),
                row.playGapP50Ms(), row.playGapMaxMs(), row.acknowledged(), row.lost(), row.duplicated(),
                row.isFast() || row.speed().startsWith("void") ? row.speed().split(":")[0] : "missed", row.verdict());
        }
        rows.stream().filter((row) -> !row.isFast() && row.details() != null)
            .forEach((row) -> out.println(row.fault() + ": speed: " + row.speed()));
        rows.stream().filter((row) -> row.slowdown().isMeasured())
            .forEach((row) -> out.println(row.fault() + ": " + row.slowdown().sentence()));
    }

    /** @param isList true if several faults were selected: they are a list under {@code faults}; else one object. */
    JsonNode json(final boolean isList)
    {
        final ObjectNode root = JSON.createObjectNode();
        final ArrayNode faults = root.putArray("faults");
        rows.forEach((row) -> faults.add(json(row)));
        return isList ? root : faults.get(0);
    }

    private ObjectNode json(final DrillResult row)
    {
        final ObjectNode json = JSON.createObjectNode()
            .put("fault", row.fault())
            .put("injected", row.injected())
            .put("controlGapP50Ms", row.controlGapP50Ms())
            .put("controlGapMaxMs", row.controlGapMaxMs())
            .put("playGapP50Ms", row.playGapP50Ms())
            .put("playGapMaxMs", row.playGapMaxMs())
            .put("gamesLost", row.gamesLost())
            .put("acknowledged", row.acknowledged())
            .put("lost", row.lost())
            .put("duplicated", row.duplicated())
            .put("speed", row.speed())
            .put("verdict", row.verdict());
        if (row.slowdown().isMeasured())
        {
            row.slowdown().write(json);
        }
        return row.details() == null ? json : json.setAll(row.details());
    }
}
