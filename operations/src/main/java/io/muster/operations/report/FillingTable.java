package io.muster.operations.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A table of the masters that is near its limit.
 *
 * @param setting that raises the limit; empty if the limit is fixed.
 */
public record FillingTable(String table, long records, long limit, String setting)
{
    private static final String OF_SUMMARY = "fillingTables";

    /** Returns the tables that the status page of a master names. */
    public static List<FillingTable> ofStatus(final JsonNode status)
    {
        return Stream.of(status.path("tables_filling").asText().split(",")).filter((it) -> !it.isEmpty())
            .map((it) -> (it + " ").split(" ", -1))
            .map((words) -> new FillingTable(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), words[3]))
            .toList();
    }

    /** Returns the tables of {@link ClusterReport#summary}. */
    public static List<FillingTable> ofSummary(final JsonNode summary)
    {
        final List<FillingTable> tables = new ArrayList<>();
        summary.path(OF_SUMMARY).forEach((it) -> tables.add(new FillingTable(it.path("table").asText(),
            it.path("records").asLong(), it.path("limit").asLong(), it.path("setting").asText())));
        return tables;
    }

    void addTo(final ObjectNode summary)
    {
        summary.withArrayProperty(OF_SUMMARY).addObject()
            .put("table", table).put("records", records).put("limit", limit).put("setting", setting);
    }

    /** Returns a line for the operator. */
    public String warning()
    {
        return "The table " + table + " is " + 100 * records / limit + " % full. " + advice();
    }

    /** Returns the numbers, and what the operator can do. */
    public String advice()
    {
        return String.format(Locale.ROOT, "It has %,d of %,d records. ", records, limit) + (setting.isEmpty() ?
            "The limit is fixed; ./muster find " + table + " lists the records." :
            "Raise the limit: ./muster settings set " + setting + " NUMBER");
    }
}
