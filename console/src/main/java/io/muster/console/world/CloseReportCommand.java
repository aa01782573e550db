package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Records the decision about a report. */
@Command(
    name = "close",
    header = "Take a report out of the queue. This neither mutes the author nor deletes the message.",
    footer = "  ./muster reports close 12 dismissed")
final class CloseReportCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Parameters(index = "0", paramLabel = "REPORT", description = "the id in the list")
    private long id;

    @Parameters(index = "1", paramLabel = "OUTCOME", description = "upheld or dismissed")
    private String outcome;

    @Override
    public Integer call()
    {
        final ObjectNode decision = reason.addTo(Cluster.arguments().put("id", id).put("outcome", outcome));
        options.printChange(options.call(WorldCall.CLOSE_REPORT, decision), "Report " + id + " is " + outcome);

        return 0;
    }
}
