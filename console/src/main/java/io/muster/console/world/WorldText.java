package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.TextTable;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;

import static io.muster.operations.operate.OperationText.printable;

/** Prints values of world nodes. Players choose some of them, so no control character reaches the terminal. */
final class WorldText
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private WorldText()
    {
    }

    /** Returns the local time, or an empty text for 0. */
    static String time(final long epochMs)
    {
        return epochMs == 0 ? "" : TIME.format(Instant.ofEpochMilli(epochMs));
    }

    /**
     * Prints rows as a table.
     *
     * @param columns names of properties, separated by spaces. {@code heading=name} gives a column another heading,
     *                and {@code heading=@name} shows epoch milliseconds as a time.
     */
    static void table(final PrintWriter out, final JsonNode rows, final String columns)
    {
        new TextTable(rows.valueStream().map((row) -> lineOf(row, columns)).toList()).print(out);
    }

    private static ObjectNode lineOf(final JsonNode row, final String columns)
    {
        final ObjectNode line = JsonNodeFactory.instance.objectNode();
        for (final String column : columns.split(" "))
        {
            final JsonNode value = row.path(column.replaceFirst(".*=@?", ""));
            line.put(column.replaceFirst("=.*", ""), column.contains("@") ? time(value.asLong()) : textOf(value));
        }
        return line;
    }

    private static String textOf(final JsonNode value)
    {
        return switch (value.getNodeType())
        {
            case BOOLEAN -> value.asBoolean() ? "yes" : "no";
            case NUMBER ->
                value.isIntegralNumber() ? value.asText() : String.format(Locale.ROOT, "%.1f", value.asDouble());
            case ARRAY -> value.valueStream().map(WorldText::textOf).collect(Collectors.joining(", "));
            case OBJECT -> value.propertyStream().map((it) -> it.getKey() + "=" + textOf(it.getValue()))
                .collect(Collectors.joining(" "));
            default -> printable(value.asText(""));
        };
    }

    /** Prints a table under a heading, or the heading with {@code none}. */
    static void section(final PrintWriter out, final String heading, final JsonNode rows, final String columns)
    {
        out.println();
        out.println(heading + (rows.isEmpty() ? ": none" : ":"));
        table(out, rows, columns);
    }
}
