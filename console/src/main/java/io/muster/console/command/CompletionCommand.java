package io.muster.console.command;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a script with which a shell completes commands and options. */
@Command(
    name = "completion",
    header = "Print a script that completes commands and options in a shell.",
    footer = {
        "  source <(./muster completion bash)       in ~/.bashrc, with the path of muster",
        "  source <(./muster completion zsh)        in ~/.zshrc"
    })
public final class CompletionCommand implements MusterCommand
{
    /** The supported shells. The script adapts itself to the one that reads it. */
    enum Shell
    {
        bash, zsh
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}")
    private Shell shell;

    @Override
    public Integer call()
    {
        spec.commandLine().getOut().println(AutoComplete.bash("muster", spec.root().commandLine()) +
            (shell == Shell.zsh ? "" : "\ncomplete -F _complete_muster -o default ./muster"));
        return 0;
    }
}
