package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.rules.RuleFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;

/** Explains a ticket or a match. */
@Command(
    name = "explain",
    header = "Explain a match, or why a ticket waits.",
    description = {
        "For a match it shows each rule with its value and limit, and why nearby tickets were left out. For a" +
            " ticket it shows what would have to relax, also shortly after its end. A user has one ticket, so the" +
            " id or the name of the user names it."
    },
    footer = {
        "  ./muster match explain ada",
        "  ./muster match explain 17 --capture data"
    })
public final class ExplainMatchCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "ID", description = "a match, or the id or name of the user of a ticket")
    private String id;

    @Option(names = "--capture", paramLabel = "DIRECTORY",
        description = "the capture of a match node, or a directory with several")
    private Path capture;

    @Override
    public Integer call()
    {
        final List<List<String>> explanations = capture == null ? explainLive() :
            RuleFiles.readCaptures(capture, capturedId(), spec).explanations;
        if (explanations.isEmpty())
        {
            throw ErrorCode.MATCH_TARGET_UNKNOWN.exception("there is no ticket or match " + id +
                (capture == null ? "; older ones are in the captures, see --capture" : " in " + capture));
        }
        explanations.forEach(
            (lines) -> spec.commandLine().getOut().println(String.join(System.lineSeparator() + "  ", lines)));
        return 0;
    }

    /** The captures of match nodes have no names, so a name needs the running cluster. */
    private long capturedId()
    {
        if (id.matches("\\d{1,18}"))
        {
            return Long.parseLong(id);
        }
        final String hint = "the captures of match nodes have only user ids, and ";
        try
        {
            final List<ObjectNode> users = options.cluster().rows("users", "name=\"" + id + '"', null, 1);
            if (!users.isEmpty())
            {
                return users.get(0).path("id").asLong();
            }
        }
        catch (final CodedException ex)
        {
            throw ErrorCode.TARGET_UNKNOWN.exception(hint + "no cluster gives that of " + id + ": " + ex.getMessage());
        }
        throw ErrorCode.TARGET_UNKNOWN.exception(hint + "the cluster has no user " + id);
    }

    private List<List<String>> explainLive()
    {
        return options.cluster().call(ClusterCall.EXPLAIN, Cluster.arguments().put("id", id)).path("explanations")
            .valueStream().map((lines) -> lines.valueStream().map(JsonNode::asText).toList()).toList();
    }
}
