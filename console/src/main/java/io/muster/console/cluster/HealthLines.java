package io.muster.console.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.alert.AlertKind;

import java.util.ArrayList;
import java.util.List;

/** The facts and alerts of a cluster as lines of text. */
public final class HealthLines
{
    private HealthLines()
    {
    }

    /** @param health has the fields {@code facts} and {@code alerts}, as {@code /v1/monitor} does. */
    public static List<String> of(final JsonNode health)
    {
        final List<String> lines = new ArrayList<>();
        health.path("facts").forEachEntry((topic, text) ->
            lines.add(Character.toUpperCase(topic.charAt(0)) + topic.substring(1) + ": " + text.asText()));
        health.path("alerts").valueStream().filter((alert) -> !isOfTable(alert)).forEach((alert) -> lines.add(
            (alert.path("isCritical").asBoolean() ? "Critical alert" : "Alert") +
            (alert.has("name") ? " " + alert.path("name").asText() : "") + ": " + alert.path("text").asText() + ". " +
            alert.path("advice").asText()));
        // A cause may quote a game or another service, which must not control the terminal.
        return lines.stream().map((line) -> line.replaceAll("\\p{Cc}+", " ")).toList();
    }

    /** The commands have a line of their own for each table that fills. */
    private static boolean isOfTable(final JsonNode alert)
    {
        return alert.path("name").asText().equals(AlertKind.FULL.rule) && alert.path("target").asText().isEmpty();
    }
}
