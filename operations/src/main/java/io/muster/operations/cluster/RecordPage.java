package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.TextTable;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/**
 * Records that a command prints, with the log position at which they are valid.
 *
 * @param answeredBy  name of a master, or URL of an admin API.
 * @param explanation the plan of the query if it was requested, or null.
 */
public record RecordPage(
    List<ObjectNode> rows, boolean hasMore, long position, String answeredBy, String explanation)
{
    /** Prints the plan, a table or JSON. */
    public void print(final PrintWriter out, final boolean isJson)
    {
        if (isJson)
        {
            final ObjectNode root = Cluster.arguments().put("position", position).put("answeredBy", answeredBy);
            out.println((explanation != null ? root.put("explanation", explanation) :
                root.put("hasMore", hasMore).set("found", root.arrayNode().addAll(rows))).toPrettyString());
        }
        else if (explanation != null)
        {
            out.println(explanation);
        }
        else
        {
            new TextTable(rows).print(out);
            out.printf(Locale.ROOT, "%d found%s, by %s at position %d.%n",
                rows.size(), hasMore ? ", and there may be more" : "", answeredBy, position);
        }
    }
}
