package io.muster.console.remote;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends a game instance. */
@Command(
    name = "close-instance",
    header = "End a game instance.",
    description = {"Its players get the last outputs of the game, lose their seats, and stay logged in."},
    exitCodeList = {
        "0:the game is ending; the instance is removed after its last outputs",
        "2:there is no such instance, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:the result is not known yet"
    },
    footer = "  ./muster close-instance 42 --yes --reason \"stuck\"")
public final class CloseInstanceCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private RemovalOptions removal;

    @Parameters(paramLabel = "ID", description = "id of the instance, as in ./muster instances")
    private String id;

    @Override
    public Integer call()
    {
        removal.run(spec.commandLine().getOut(), "close-instance", id,
            "End instance " + id + " and all of its seats?", "Instance " + id + " is closed.");
        return 0;
    }
}
