package io.muster.console.local;

import io.muster.node.NodeProgram;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Builds command lines for JVMs of Muster: the same Java version as this process, and the flags that all of them need.
 */
public final class JvmCommandLine
{
    private static final int WARNINGS_FROM_VERSION = 24;

    private JvmCommandLine()
    {
    }

    /** Returns a command line for a class, with the class path of this process. Arguments are to be appended. */
    public static List<String> command(final Class<?> mainClass, final List<String> flags)
    {
        return command(mainClass.getName(), System.getProperty("java.class.path"), flags);
    }

    /** Returns a command line for a node, with only the libraries that it needs. Arguments are to be appended. */
    public static List<String> node(final ProcessKind kind, final List<String> flags)
    {
        final NodeProgram program = NodeProgram.of(kind.word());
        return command(program.mainClass(), program.select(System.getProperty("java.class.path")), flags);
    }

    private static List<String> command(final String mainClass, final String classPath, final List<String> flags)
    {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options(Runtime.version().feature()));
        command.addAll(flags);
        command.add("-cp");
        command.add(classPath);
        command.add(mainClass);
        return command;
    }

    /** Returns the flags that every JVM of Muster needs, as defined in the root pom. */
    static List<String> options(final int javaVersion)
    {
        final Properties properties = new Properties();
        try (InputStream stream = JvmCommandLine.class.getResourceAsStream("jvm.properties"))
        {
            properties.load(stream);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final List<String> options = new ArrayList<>(List.of(properties.getProperty("jvm.options").split(" ")));
        if (javaVersion >= WARNINGS_FROM_VERSION)
        {
            options.addAll(List.of(properties.getProperty("jvm.options.24").split(" ")));
        }
        return options;
    }
}
