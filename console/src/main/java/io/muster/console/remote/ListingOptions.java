package io.muster.console.remote;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.OptionRange;
import io.muster.operations.cluster.RecordSearch;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/** The options of commands that list the records of one table. */
public final class ListingOptions
{
    private static final int LIMIT_MAX = 100_000;

    @Mixin
    private ClusterOption options;

    @Option(
        names = "--where",
        paramLabel = "CONDITIONS",
        defaultValue = "",
        description = "conditions as for muster find; all must match (default: none)")
    private String where;

    @Option(
        names = "--order",
        paramLabel = "FIELD",
        description = "numeric field to sort by, ascending (default: storage order)")
    private String order;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20", description = "maximum number of records")
    @OptionRange(min = 1, max = LIMIT_MAX)
    private int limit;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    /** Prints the records. @param standardOrder used without {@code --order}; may be null. */
    public void print(final PrintWriter out, final String table, final String standardOrder)
    {
        options.cluster().search(new RecordSearch(table, where, order == null ? standardOrder : order, limit))
            .print(out, isJson);
    }
}
