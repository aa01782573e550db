package io.muster.console.remote;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.cluster.ClusterOverview;
import io.muster.console.command.MusterCommand;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;

/** Shows the state of a cluster again and again. */
@Command(
    name = "top",
    header = "Show the leader, the masters and the latest operations, every second.",
    description = {"Ctrl-C ends it. Without a terminal it prints the state once."},
    footer = {
        "  ./muster top",
        "  ./muster top --once --json"
    })
public final class TopCommand implements MusterCommand
{
    private static final int INTERVAL_MS = 1_000;
    /** Moves the cursor to the top left corner, and clears from there. */
    private static final String CLEAR = "\033[H\033[J";

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--once", description = "print the state once")
    private boolean isOnce;

    @Option(names = "--json", description = "print JSON, once")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final boolean isLive = !isOnce && !isJson && Boolean.getBoolean(ProgressLine.TERMINAL);
        final ClusterOverview overview = new ClusterOverview(options);
        do
        {
            final String state = isJson ? overview.json() : isLive ? textOrProblem(overview) : overview.text();
            out.print((isLive ? CLEAR : "") + state);
            out.flush();
        }
        while (isLive && isNext());
        return 0;
    }

    private static boolean isNext()
    {
        Await.delay(INTERVAL_MS);
        return !Thread.currentThread().isInterrupted();
    }

    /** Operators look at the page when the cluster does not reply, so it stays. */
    private static String textOrProblem(final ClusterOverview overview)
    {
        try
        {
            return overview.text();
        }
        catch (final CodedException ex)
        {
            return ex.report() + System.lineSeparator();
        }
    }
}
