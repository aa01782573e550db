package io.muster.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.ViewedOperations;
import io.muster.admin.monitor.ClusterMonitor;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Continuation;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.RecordQuery;
import io.muster.operations.find.Replicas;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads pages of records from the replicas. */
final class RecordReads
{
    private static final String ROWS = "100";
    private static final Pattern SECOND_WORD = Pattern.compile("-([a-z])");

    private final ClusterMonitor monitor;

    RecordReads(final ClusterMonitor monitor)
    {
        this.monitor = monitor;
    }

    /**
     * Returns a page of a table.
     *
     * @param hidden the columns that the caller may neither read nor use in a condition.
     * @throws io.muster.node.error.CodedException ROLE_MISSING, OPTION_INVALID, QUERY_REFUSED, REPLICAS_UNREACHABLE.
     */
    ApiReply page(final ApiRequest request, final String table, final List<String> hidden)
    {
        final String where = request.parameter("where", "");
        final String order = request.parameter("order", null);
        hidden.stream().filter((column) -> column.equals(order) || isUsed(where, column)).findFirst()
            .ifPresent((column) ->
            {
                throw ErrorCode.ROLE_MISSING.exception("the role viewer cannot search by " + column);
            });
        final RecordQuery query = new RecordQuery(table, where, order, request.flag("explain"));
        final String after = request.parameter("after", null);
        if (after != null)
        {
            query.continueAfter(Continuation.parse(after));
        }
        final Replicas replicas = monitor.replicas();
        final RecordFinder found = new RecordFinder(replicas)
            .find(query, Integer.parseInt(request.parameter("limit", ROWS)));
        final ObjectNode page = JsonNodeFactory.instance.objectNode().put("position", found.position())
            .put("replica", replicas.respondingReplica().name());
        if (request.flag("explain"))
        {
            page.put("explanation", found.explanation());
        }
        found.rows().forEach((row) -> hidden.forEach((column) -> row.remove(jsonName(column))));
        if (table.equals("operations") && !hidden.isEmpty())
        {
            found.rows().forEach(ViewedOperations::hide);
        }
        page.putArray("items").addAll(found.rows());
        return ApiReply.of(found.hasMore() ? page.put("next", Continuation.textOf(found.last())) : page);
    }

    private static boolean isUsed(final String where, final String column)
    {
        return Pattern.compile("(^|\\s)" + Pattern.quote(column) + "\\s*[<>=]").matcher(where).find();
    }

    /** Converts {@code cancelled-by} to {@code cancelledBy}. */
    private static String jsonName(final String column)
    {
        return SECOND_WORD.matcher(column).replaceAll((match) -> match.group(1).toUpperCase(Locale.ROOT));
    }
}
