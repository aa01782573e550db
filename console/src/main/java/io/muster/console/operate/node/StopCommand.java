package io.muster.console.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stops a node. */
@Command(
    name = "stop",
    header = "Stop a node until `start`.",
    description = {
        "A leader first makes another master the leader, and other kinds of nodes are drained. A master is not" +
            " stopped if the others are no healthy quorum."
    },
    exitCodeList = {
        "0:the node has stopped",
        "2:there is no such node, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "6:the stop was cancelled"
    },
    footer = {
        "  ./muster stop session-1",
        "  ./muster stop game-1 --now --yes --reason \"new memory\""
    })
public final class StopCommand implements MusterCommand
{
    @Mixin
    private NodeOptions options;

    @Mixin
    private GraceOption grace;

    @Parameters(paramLabel = "NODE", description = "such as game-1")
    private String name;

    @Option(names = "--now",
        description = "without a drain, and also if no other node of its kind is ready; a master does not hand" +
            " over first")
    private boolean isNow;

    @Override
    public Integer call()
    {
        if (options.isRemote())
        {
            return options.request(grace.addTo(options.change("stop", name, null), isNow), "Stop " + name + "?");
        }
        new NodeChange(options, name).stop(
            OperationKind.STOP, grace.drainUnless(isNow), null);
        return options.finish();
    }
}
