package io.muster.node.process;

import io.muster.node.error.CodedException;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

import static io.muster.node.error.ErrorCode.ARGUMENT_UNKNOWN;

/**
 * The command line of a node.
 *
 * @param config          the settings file, or {@code null}.
 * @param baseConfig      a file for the settings that the first one lacks, or {@code null}.
 * @param overrides       settings that take precedence over the file.
 * @param stopsWithParent true if the node stops when its standard input is closed.
 */
record NodeArguments(
    Path config, Path baseConfig, Map<String, String> overrides, boolean printsSettings, boolean stopsWithParent)
{
    static NodeArguments parse(final String[] args)
    {
        Path config = null;
        Path baseConfig = null;
        boolean printsSettings = false;
        boolean stopsWithParent = false;
        final Map<String, String> overrides = new LinkedHashMap<>();
        for (int i = 0; i < args.length; i++)
        {
            switch (args[i])
            {
                case "--config" -> config = Path.of(value(args, ++i));
                case "--base-config" -> baseConfig = Path.of(value(args, ++i));
                case "--set" -> put(overrides, value(args, ++i));
                case "--print-settings" -> printsSettings = true;
                case "--stop-with-parent", "--leashed" -> stopsWithParent = true;
                default -> throw new CodedException(ARGUMENT_UNKNOWN, "'" + args[i] +
                    "' is not --config FILE, --set name=value, --print-settings or --stop-with-parent");
            }
        }
        return new NodeArguments(config, baseConfig, overrides, printsSettings, stopsWithParent);
    }

    private static String value(final String[] args, final int i)
    {
        if (i == args.length)
        {
            throw new CodedException(ARGUMENT_UNKNOWN, args[i - 1] + " needs a value");
        }
        return args[i];
    }

    private static void put(final Map<String, String> overrides, final String assignment)
    {
        final int equals = assignment.indexOf('=');
        if (equals < 1)
        {
            throw new CodedException(ARGUMENT_UNKNOWN, "--set needs name=value, not '" + assignment + "'");
        }
        overrides.put(assignment.substring(0, equals).trim(), assignment.substring(equals + 1).trim());
    }
}
