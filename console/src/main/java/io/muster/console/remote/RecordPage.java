package io.muster.console.remote;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.find.TextTable;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/**
 * Records that a command prints, with the log position at which they are valid.
 *
 * @param answeredBy name of a master, or URL of an admin API.
 */
public record RecordPage(List<ObjectNode> rows, boolean hasMore, long position, String answeredBy)
{
    /** Prints a table or JSON. */
    public void print(final PrintWriter out, final boolean isJson)
    {
        if (isJson)
        {
            final ObjectNode root = new ObjectMapper().createObjectNode()
                .put("position", position)
                .put("answeredBy", answeredBy)
                .put("hasMore", hasMore);
            root.putArray("found").addAll(rows);
            out.println(JsonFileOption.pretty(root));
            return;
        }
        new TextTable(rows).print(out);
        out.printf(Locale.ROOT, "%d found%s, by %s at position %d.%n",
            rows.size(), hasMore ? ", and there may be more" : "", answeredBy, position);
    }
}
