package io.muster.console.command;

import io.muster.node.error.ErrorCode;
import io.muster.node.text.HomePaths;
import io.muster.node.text.TextFile;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the arguments that picocli accepts, although a command would then do something else than was meant. */
public final class ArgumentChecks
{
    private static final Set<String> CLUSTER_WAYS = Set.of("--data", "--hosts", "--config", "--server");

    private ArgumentChecks()
    {
    }

    /** @throws ParameterException that names the argument. */
    static void check(final CommandLine command)
    {
        for (final ArgSpec argument : new LinkedHashSet<>(command.getParseResult().matchedArgs()))
        {
            final String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            final Set<String> keys = new HashSet<>();
            // The same option twice is not ambiguous. The same amount twice may be meant as a sum.
            final List<String> values = argument.originalStringValues();
            for (final String value : argument.isOption() ? new LinkedHashSet<>(values) : values)
            {
                if (value.indexOf(TextFile.UNKNOWN) >= 0)
                {
                    throw new ParameterException(command, name + " has characters that are not in the encoding of" +
                        " the locale; write UTF-8, and set LC_ALL=C.UTF-8");
                }
                if (argument.paramLabel().contains("=") && !keys.add(value.split("=", 2)[0]))
                {
                    onRepeatedKey(command, name, value.split("=", 2)[0]);
                }
                HomePaths.doubtOf(value).filter((doubt) -> argument.auxiliaryTypes()[0] == Path.class)
                    .ifPresent((doubt) -> warn(command, ErrorCode.VALUE_DOUBTFUL, name + ": " + doubt));
            }
        }
        if (command.getParent() != null)
        {
            command.getParent().getParseResult().matchedOptionsSet().forEach((option) -> handDown(option, command));
        }
    }

    /** Scripts append a setting to override an earlier one, as a settings file does. */
    private static void onRepeatedKey(final CommandLine command, final String name, final String key)
    {
        if (!name.equals("--set"))
        {
            throw new ParameterException(command, key + " is given twice");
        }
        warn(command, ErrorCode.SETTING_REPEATED, "--set " + key + " is given twice; the later value holds");
    }

    /** An option before a subcommand holds for the subcommand, unless that has its own value or its own cluster. */
    private static void handDown(final OptionSpec given, final CommandLine command)
    {
        final String name = given.longestName();
        final OptionSpec own = command.getCommandSpec().findOption(name);
        final boolean isOverridden = (CLUSTER_WAYS.contains(name) ? CLUSTER_WAYS : Set.of(name)).stream()
            .anyMatch(command.getParseResult()::hasMatchedOption);
        if (own != null && own.type() == given.type() && !isOverridden)
        {
            own.setValue(given.getValue());
        }
        else if (name.equals("--where"))
        {
            throw new ParameterException(command, "--where does not limit " + command.getCommandName());
        }
        else
        {
            warn(command, ErrorCode.VALUE_IGNORED, name + " has no effect before " + command.getCommandName());
        }
    }

    /** Warns of each of some options that is given. @param circumstance such as {@code beside --server}. */
    public static void warnOfIgnored(final CommandLine command, final String circumstance, final String... options)
    {
        Stream.of(options).filter(command.getParseResult()::hasMatchedOption)
            .forEach((name) -> warn(command, ErrorCode.VALUE_IGNORED, name + " has no effect " + circumstance));
    }

    /** Prints a warning on the standard error of a command. */
    public static void warn(final CommandLine command, final ErrorCode code, final String sentence)
    {
        command.getErr().println("muster: " + code.code() + " " + sentence);
    }
}
