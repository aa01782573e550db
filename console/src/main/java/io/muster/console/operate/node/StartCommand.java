package io.muster.console.operate.node;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a node. */
@Command(
    name = "start",
    header = "Start a node that was stopped.",
    description = {
        "The host agent starts its process. The command waits until the node is ready. It also works while no master" +
            " leads."
    },
    exitCodeList = {
        "0:the node is ready",
        "2:there is no such node",
        "3:the node does not start",
        "4:refused, nothing was changed"
    },
    footer = {
        "  ./muster start game-1",
        "  ./muster start game-1 --build 0.4.0"
    })
public final class StartCommand implements MusterCommand
{
    @Mixin
    private NodeOptions options;

    @Parameters(paramLabel = "NODE", description = "such as game-1")
    private String name;

    @Option(names = "--build", paramLabel = "NAME",
        description = "start another build: a directory or link in data/builds; default: the original one")
    private String build;

    @Override
    public Integer call()
    {
        if (options.isRemote())
        {
            return options.request(options.change("start", name, build), null);
        }
        new NodeChange(options, name).start(build);
        return options.finish();
    }
}
