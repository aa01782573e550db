package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DrillReportTest
{
    private static final List<String> KEYS = List.of("fault", "injected", "controlGapP50Ms", "controlGapMaxMs",
        "playGapP50Ms", "playGapMaxMs", "gamesLost", "acknowledged", "lost", "duplicated", "speed", "verdict");

    private final DrillReport report = new DrillReport(List.of(
        new DrillResult("leader-kill", 7, 900, 1_200, 52, 55, 0, 12_345, 0, 0, Slowdown.NOT_MEASURED,
            JsonNodeFactory.instance.objectNode(), "an input waited for 300 ms", "ok"),
        DrillResult.impossible("one-way-cut", "needs root")));

    @Test
    void shouldWriteOneObjectForOneFault()
    {
        final JsonNode json = report.json(false);
        final List<String> keys = new ArrayList<>();
        json.fieldNames().forEachRemaining(keys::add);

        assertEquals(KEYS, keys);
        assertEquals("ok", json.path("verdict").asText());
        assertEquals("an input waited for 300 ms", json.path("speed").asText());
        assertEquals(12_345, json.path("acknowledged").asLong());
    }

    @Test
    void shouldWriteAListForAll()
    {
        final JsonNode faults = report.json(true).path("faults");

        assertEquals(2, faults.size());
        assertEquals("impossible: needs root", faults.get(1).path("verdict").asText());
    }

    @Test
    void shouldAlignTheRowsOfTheTableWithItsHead()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        report.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        final List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();

        assertEquals(4, lines.size());
        assertEquals(lines.get(0).indexOf("speed"), lines.get(1).indexOf("missed"));
        assertEquals("leader-kill: speed: an input waited for 300 ms", lines.get(3));
        assertEquals(lines.get(0).indexOf("verdict"), lines.get(1).indexOf("ok"));
        assertEquals(lines.get(0).indexOf("verdict"), lines.get(2).indexOf("impossible"));
        assertTrue(lines.get(1).contains(" 1,200 ms "), lines.get(1));
    }
}
