package io.muster.console.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A line of a module's {@code META-INF/muster/commands.txt}. A {@code ServiceLoader} would have to load all commands to
 * find one by its name, also in a server.
 *
 * @param firstWord the name of the command, or that of its parent, such as {@code bench}.
 */
public record ListedCommand(String firstWord, String className)
{
    /** Returns the commands of all modules on the class path, and loads none of them. */
    public static List<ListedCommand> all()
    {
        return ListedCommand.class.getClassLoader().resources("META-INF/muster/commands.txt")
            .flatMap((file) -> textOf(file).lines()).distinct().map((line) -> line.split(" "))
            .map((words) -> new ListedCommand(words[0], words[1])).toList();
    }

    private static String textOf(final URL file)
    {
        try (InputStream in = file.openStream())
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    MusterCommand create()
    {
        try
        {
            return (MusterCommand)Class.forName(className).getConstructor().newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("cannot create the command " + className, ex);
        }
    }
}
