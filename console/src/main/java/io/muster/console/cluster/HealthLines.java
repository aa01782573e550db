package io.muster.console.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.operations.find.TextTable;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** The regions, facts and alerts of a cluster as lines of text. */
public final class HealthLines
{
    private HealthLines()
    {
    }

    /** @param health has the fields {@code regions}, {@code facts} and {@code alerts}, as {@code /v1/monitor} does. */
    public static List<String> of(final JsonNode health)
    {
        final List<String> lines = new ArrayList<>(regionLines(health.path("regions")));
        health.path("facts").forEachEntry((topic, text) ->
            lines.add(Character.toUpperCase(topic.charAt(0)) + topic.substring(1) + ": " + text.asText()));
        health.path("alerts").valueStream().filter((alert) -> !isOfTable(alert)).forEach((alert) -> lines.add(
            (alert.path("isCritical").asBoolean() ? "Critical alert" : "Alert") +
            (alert.has("name") ? " " + alert.path("name").asText() : "") + ": " + alert.path("text").asText() + ". " +
            alert.path("advice").asText()));
        // A cause may quote a game or another service, which must not control the terminal.
        return lines.stream().map((line) -> line.replaceAll("\\p{Cc}+", " ")).toList();
    }

    /** Returns a table between empty lines; nothing for a cluster without regions. */
    private static List<String> regionLines(final JsonNode regions)
    {
        final StringWriter table = new StringWriter();
        new TextTable(regions.valueStream().map(HealthLines::rowOf).toList()).print(new PrintWriter(table));
        return regions.isEmpty() ? List.of() : ("\n" + table + "\n").lines().toList();
    }

    private static ObjectNode rowOf(final JsonNode region)
    {
        final String name = region.path("name").asText();
        return JSON.createObjectNode().put("region", name.isEmpty() ? "(none)" : name)
            .put("state", region.path("state").asText().replace('-', ' '))
            .put("players", region.path("players").asLong()).put("instances", region.path("instances").asLong())
            .put("roundTrip", figure(region.path("roundTripMs"), "ms"))
            .put("loss", figure(region.path("lossPercent"), "%"))
            .set("nodes", region.path("nodes"));
    }

    private static String figure(final JsonNode value, final String unit)
    {
        return value.isNumber() ? String.format(Locale.ROOT, "%.1f %s", value.asDouble(), unit) : "";
    }

    /** The commands have a line of their own for each table that fills. */
    private static boolean isOfTable(final JsonNode alert)
    {
        return alert.path("name").asText().equals(AlertKind.FULL.rule) && alert.path("target").asText().isEmpty();
    }
}
