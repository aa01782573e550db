package io.muster.console.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.TextTable;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** Prints rows about queues. */
final class QueueText
{
    private QueueText()
    {
    }

    /**
     * Prints some properties of rows as a table.
     *
     * @param columns names, separated by spaces; {@code heading=name} gives a column another heading.
     */
    static void print(final PrintWriter out, final List<ObjectNode> rows, final String columns)
    {
        new TextTable(rows.stream().map((row) ->
        {
            final ObjectNode shown = row.objectNode();
            Stream.of(columns.split(" ")).forEach(
                (column) -> shown.set(column.replaceFirst("=.*", ""), row.get(column.replaceFirst(".*=", ""))));
            return shown;
        }).toList()).print(out);
    }

    static String json(final Object value)
    {
        return JSON.valueToTree(value).toPrettyString();
    }
}
