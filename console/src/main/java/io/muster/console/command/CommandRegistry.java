package io.muster.console.command;

import io.muster.node.BuildVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/** Finds the commands of all modules, and gives them the same help layout and the same checks. */
public final class CommandRegistry
{
    private static final String VERSION = "Muster " + BuildVersion.NAME;
    private static final int WIDTH = 100;

    private CommandRegistry()
    {
    }

    /**
     * Adds the commands on the class path to the main command. The console's own come first, the others by name.
     *
     * @param arguments that will be parsed. If the first one names a command, only that one is added, since reading the
     *                  annotations of all delays a short command.
     */
    public static CommandLine addTo(final CommandLine main, final String... arguments)
    {
        final List<MusterCommand> all = ServiceLoader.load(MusterCommand.class).stream()
            .map(ServiceLoader.Provider::get)
            .sorted(Comparator.comparing(CommandRegistry::sortKey))
            .toList();
        final int name = arguments.length > 1 && arguments[0].equals("help") ? 1 : 0;
        final List<MusterCommand> named = all.stream().filter((command) -> arguments.length > 0 &&
            !(command instanceof CompletionCommand) && arguments[name].equals(firstWord(command))).toList();
        final List<MusterCommand> found = named.isEmpty() ? all : named;
        found.stream().filter((command) -> command.parent().isEmpty())
            .forEach((command) -> main.addSubcommand(command));
        found.stream().filter((command) -> !command.parent().isEmpty())
            .forEach((command) -> main.getSubcommands().get(command.parent()).addSubcommand(command));
        main.addSubcommand(new HelpCommand());
        complete(main);
        main.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        main.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::list);
        OptionRangeValidator.acceptSeparators(main);
        // A text such as @daily or @ada would be replaced by the contents of a file with that name.
        return main.setExpandAtFiles(false).setUsageHelpWidth(WIDTH);
    }

    private static String firstWord(final MusterCommand command)
    {
        return command.parent().isEmpty() ? command.getClass().getAnnotation(Command.class).name() : command.parent();
    }

    /** The sort is stable, so the console's own commands keep the order of their services file. */
    private static String sortKey(final MusterCommand command)
    {
        return command.getClass().getPackageName().startsWith("io.muster.console") ? "" :
            command.getClass().getAnnotation(Command.class).name();
    }

    private static void complete(final CommandLine command)
    {
        final CommandSpec spec = command.getCommandSpec();
        if (!spec.optionsMap().containsKey("--help"))
        {
            spec.mixinStandardHelpOptions(true);
        }
        spec.version(VERSION);
        final UsageMessageSpec page = spec.usageMessage();
        page.synopsisHeading("%nUsage: ").synopsisSubcommandLabel("COMMAND").optionListHeading("%n")
            .commandListHeading("%nCommands:%n")
            .exitCodeListHeading(page.exitCodeList().isEmpty() ? "" : "%nExit status:%n")
            .descriptionHeading(page.description().length == 0 ? "" : "%n")
            .parameterListHeading(spec.positionalParameters().isEmpty() ? "" : "%n")
            .footerHeading(page.footer().length == 0 ? "" : "%nExamples:%n");
        OptionRangeValidator.describe(spec);
        command.getSubcommands().values().forEach(CommandRegistry::complete);
    }

    /** Performs checks that picocli does not have: number ranges, empty names, and write access for {@code --json}. */
    public static void check(final CommandLine command)
    {
        ArgumentChecks.check(command);
        OptionRangeValidator.check(command);
        EmptyNames.check(command);
        command.getMixins().values().stream().filter(JsonFileOption.class::isInstance)
            .forEach((mixin) -> ((JsonFileOption)mixin).check());
    }
}
