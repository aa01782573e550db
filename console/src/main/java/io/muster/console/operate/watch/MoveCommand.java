package io.muster.console.operate.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Moves a game instance. */
@Command(
    name = "move",
    header = "Move a running instance to another game node.",
    description = {
        "The other node copies the instance while play goes on, and takes over between two ticks. The players keep" +
            " their seats and lose no input. The game must have a snapshot.",
        "",
        "The move continues when this command is ended; ./muster operation cancels it." },
    exitCodeList = {
        "0:the instance runs on the other node",
        "2:there is no such instance or node",
        "4:refused or failed; the instance continues on its node",
        "5:the result is not known yet",
        "6:the move was cancelled" },
    footer = { "  ./muster move 42 --to game-2", "  ./muster move 42" })
public final class MoveCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "ID", description = "id of the instance, as in ./muster instances")
    private String id;

    @Option(names = "--to", paramLabel = "NODE", description = "such as game-2, or the id of a node; default: any")
    private String to;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    private String reason;

    @Option(names = "--json", description = "print the operation as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final Cluster cluster = options.cluster();
        final ObjectNode change = Cluster.change("move", id, reason);
        final Operation begun = cluster.begin(to == null ? change : change.put("to", to)).operation();
        final Operation ended = new OperationWatch(cluster, spec.commandLine().getErr(),
            (move) -> move + ": copying instance " + id).await(begun);
        if (ended.state().equals("failed"))
        {
            throw ErrorCode.MOVE_REFUSED.exception(OperationText.ofMove(ended));
        }
        ended.requireDone();
        spec.commandLine().getOut().println(isJson ? ended.row().toPrettyString() :
            "Instance " + id + " has moved" + (to == null ? "" : " to " + to) + " (" + ended + ").");
        return 0;
    }
}
