package io.muster.console.operate.node;

import io.muster.codecs.OperationKind;
import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts a node. */
@Command(
    name = "restart",
    header = "Stop a node and start it again.",
    description = {
        "The same as `stop` and `start`, but the host agent does both, even if this command is interrupted."
    },
    exitCodeList = {
        "0:the node is ready",
        "2:there is no such node, or no terminal to ask for a confirmation",
        "3:the node does not start",
        "4:refused, nothing was changed",
        "6:the restart was cancelled"
    },
    footer = {
        "  ./muster restart master-1",
        "  ./muster restart game-1 --build 0.4.0 --yes"
    })
public final class RestartCommand implements MusterCommand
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

    @Option(names = "--build", paramLabel = "NAME",
        description = "start another build: a directory or link in data/builds; default: the original one")
    private String build;

    @Override
    public Integer call()
    {
        if (options.isRemote())
        {
            return options.request(grace.addTo(options.change("restart", name, build), isNow), "Restart " + name + "?");
        }
        new NodeChange(options, name).stop(
            OperationKind.RESTART, grace.drainUnless(isNow), build);
        return options.finish();
    }
}
