package io.muster.console.rules;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;

/** Translates the rules of another system. */
@Command(
    name = "import",
    header = "Translate PlayFab or Open Match rules.",
    description = {
        "It checks the file and prints it as a FlexMatch rule set, with the extensions of" +
            " docs/reference/match-rules.md." +
            " Notes go to standard error."
    },
    footer = {
        "  ./muster match import MyFirstQueue.json > rules.json"
    })
public final class ImportRulesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "a PlayFab queue, an Open Match profile or a FlexMatch rule set")
    private Path file;

    @Override
    public Integer call()
    {
        spec.commandLine().getOut().println(RuleFiles.read(file, spec).json.get("ruleSet").toPrettyString());
        return 0;
    }
}
