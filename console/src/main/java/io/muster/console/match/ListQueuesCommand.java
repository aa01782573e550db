package io.muster.console.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.QueueRows;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;

/** Lists the queues. */
@Command(
    name = "list",
    header = "List the queues with their versions.",
    description = {
        "The JSON has their definitions too."
    },
    footer = {
        "  ./muster queue list --json"
    })
public final class ListQueuesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final List<ObjectNode> rows = QueueRows.of(options.cluster()).distinct();
        if (isJson)
        {
            out.println(QueueText.json(
                rows.stream().map((row) -> row.retain("queue", "version", "state", "definition")).toList()));
        }
        else if (rows.isEmpty())
        {
            out.println("There are no queues. Create one: ./muster queue put NAME FILE --game GAME");
        }
        else
        {
            QueueText.print(out, rows.stream().map((row) -> row.put("ranges", row.get("ranges").size())).toList(),
                "queue version state game ranges");
        }
        return 0;
    }
}
