package io.muster.console.operate.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.find.TextTable;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.Operations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;

import static io.muster.node.text.PlainJson.JSON;

/** Lists the latest operations. */
@Command(
    name = "operations",
    header = "List what operators have requested, newest first.",
    description = {
        "Each change of the cluster, such as a drain, is an operation. The log stores it, with who requested it and" +
            " why, and its result."
    },
    footer = {
        "  ./muster operations",
        "  ./muster operations --running"
    })
public final class OperationsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--running", description = "only those that have not ended")
    private boolean isRunning;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
        description = "maximum number of operations")
    @OptionRange(min = 1, max = 10_000)
    private int limit;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Override
    public Integer call()
    {
        if (isRunning)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside --running", "--limit");
        }
        final Operations client = options.cluster();
        final List<Operation> operations = isRunning ? client.findActive() : client.find("", limit);
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson)
        {
            final ObjectNode root = JSON.createObjectNode();
            root.putArray("operations").addAll(operations.stream().map(Operation::row).toList());
            out.println(root.toPrettyString());
        }
        else if (operations.isEmpty())
        {
            out.println(isRunning ? "No operation is running." : "There were no operations yet.");
        }
        else
        {
            new TextTable(operations.stream().map(OperationsCommand::row).toList()).print(out);
        }
        return 0;
    }

    private static ObjectNode row(final Operation operation)
    {
        return JSON.createObjectNode()
            .put("operation", operation.text("name"))
            .put("kind", operation.kind())
            .put("target", operation.text("target"))
            .put("state", operation.state())
            .put("progress", operation.number("total") == 0 ? "" : OperationText.parts(operation))
            .put("since", OperationText.time(operation.number("beganMs")))
            .put("by", operation.text("by"))
            .put("reason", operation.text("reason"))
            .put("result", OperationText.result(operation));
    }
}
