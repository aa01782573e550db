package io.muster.console.operate.watch;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.OperationIdConverter;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.Operations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;

/** Shows, watches or cancels one operation. */
@Command(
    name = "operation",
    header = "Show, watch or cancel an operation.",
    description = "An operation continues when the terminal that started it is closed.",
    exitCodeList = {
        "0:the operation is done, running or paused; with --cancel it ends",
        "2:there is no such operation",
        "4:it has already ended, so --cancel has changed nothing",
        "6:it has ended with another result than requested"
    },
    footer = {
        "  ./muster operation op-12 --watch",
        "  ./muster operation op-12 --cancel"
    })
public final class OperationCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "ID", converter = OperationIdConverter.class,
        description = "such as op-12, as in ./muster operations")
    private long id;

    @Option(names = "--watch", description = "show the progress until the operation ends")
    private boolean isWatched;

    @Option(names = "--cancel", description = "end the operation early; what is done stays done")
    private boolean isCancelled;

    @Option(names = "--json", description = "print all values as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final Operations client = options.cluster();
        final PrintWriter out = spec.commandLine().getOut();
        Operation operation =
            isCancelled ? client.cancel(id, OperationRequest.operator()) : client.find(id);
        if (isWatched)
        {
            operation = new OperationWatch(
                client, isJson ? new PrintWriter(System.err, true) : out, OperationText::progress).await(operation);
        }
        out.println(isJson ? operation.row().toPrettyString() : OperationText.describe(operation) + ": " +
            OperationText.result(operation));
        OperationText.games(operation).filter((games) -> !isJson).ifPresent(out::println);
        if (!isCancelled && !operation.isActive())
        {
            operation.requireDone();
        }
        return 0;
    }
}
