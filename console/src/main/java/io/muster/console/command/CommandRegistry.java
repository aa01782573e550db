package io.muster.console.command;

import io.muster.node.BuildVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the commands of all modules, and gives them the same help layout and the same checks. */
public final class CommandRegistry
{
    private static final String VERSION = "Muster " + BuildVersion.NAME;
    private static final int WIDTH = 100;

    private CommandRegistry()
    {
    }

    /**
     * Adds the commands on the class path to the main command.
     *
     * @param arguments that will be parsed. If the first one names a command, only that one is added, since reading the
     *                  annotations of all delays a short command.
     */
    public static CommandLine addTo(final CommandLine main, final String... arguments)
    {
        final List<ListedCommand> all = ListedCommand.all();
        final int name = arguments.length > 1 && arguments[0].equals("help") ? 1 : 0;
        final List<ListedCommand> named = all.stream().filter((command) -> arguments.length > 0 &&
            !command.firstWord().equals("completion") && arguments[name].equals(command.firstWord())).toList();
        add(main, named.isEmpty() ? all : named);
        main.addSubcommand(new HelpCommand());
        complete(main);
        main.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        main.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::list);
        OptionRangeValidator.acceptSeparators(main);
        // A text such as @daily or @ada would be replaced by the contents of a file with that name.
        return main.setExpandAtFiles(false).setUsageHelpWidth(WIDTH);
    }

    /** Subcommands come from several modules, so they are added after their parents, in the order of their names. */
    private static void add(final CommandLine main, final List<ListedCommand> commands)
    {
        final Map<String, Map<String, MusterCommand>> byParent = new TreeMap<>();
        for (final ListedCommand listed : commands)
        {
            final MusterCommand command = listed.create();
            final String name = command.getClass().getAnnotation(Command.class).name();
            if (name.equals(listed.firstWord()))
            {
                main.addSubcommand(command);
            }
            else
            {
                byParent.computeIfAbsent(listed.firstWord(), (parent) -> new TreeMap<>()).put(name, command);
            }
        }
        // A method reference would link CommandLine while the class cache is made, which then leaves that class out.
        byParent.forEach((parent, below) ->
            below.values().forEach((command) -> main.getSubcommands().get(parent).addSubcommand(command)));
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
