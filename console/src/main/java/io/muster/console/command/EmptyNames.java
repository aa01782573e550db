package io.muster.console.command;

import picocli.CommandLine;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

import java.util.Set;

/** Refuses an empty name of a node, a user, a queue or another target. An unset variable of a script gives one. */
final class EmptyNames
{
    /** The labels of texts that name nothing. */
    private static final Set<String> FREE_TEXTS = Set.of("CONDITIONS", "VALUE");

    private EmptyNames()
    {
    }

    /** @throws ParameterException that names the parameter. */
    static void check(final CommandLine command)
    {
        for (final PositionalParamSpec parameter : command.getCommandSpec().positionalParameters())
        {
            if (parameter.auxiliaryTypes()[0] == String.class && !FREE_TEXTS.contains(parameter.paramLabel()) &&
                parameter.originalStringValues().stream().anyMatch(String::isBlank))
            {
                throw new ParameterException(command, parameter.paramLabel() + " is empty");
            }
        }
    }
}
