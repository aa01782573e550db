package io.muster.operations.local;

import io.muster.node.NodeProgram;
import io.muster.node.machine.ClassCache;
import io.muster.node.platform.Platform;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Builds command lines for JVMs of Muster: the same Java version as this process, and the flags that all of them need.
 */
public final class JvmCommandLine
{
    /** Flags for a JVM whose start matters more than its peak speed, as defined in the root pom. */
    public static final List<String> QUICK_START = flags("jvm.options.quick");
    /** The flags that the launch script gives to {@code muster serve}. */
    public static final List<String> SERVER = flags("jvm.options.server");
    /** The flags that every JVM of Muster needs. */
    static final List<String> OPTIONS = flags("jvm.options");

    /** The name of the whole class path in the {@link ClassCache}. The launch script uses it too. */
    private static final String CONSOLE = "muster";

    private JvmCommandLine()
    {
    }

    /** Returns {@link #QUICK_START} and further flags. */
    public static List<String> quickStart(final String... more)
    {
        return Stream.concat(QUICK_START.stream(), Stream.of(more)).toList();
    }

    /** Returns a command line for a class, with the class path of this process. Arguments are to be appended. */
    public static List<String> command(final Class<?> mainClass, final List<String> flags)
    {
        return command(program(mainClass), flags);
    }

    /** Returns a command line for a node, with only the libraries that it needs. Arguments are to be appended. */
    public static List<String> node(final ProcessKind kind, final List<String> flags)
    {
        return node(kind.word(), flags);
    }

    /** As the other method. @param word of a {@link ProcessKind}, or of a {@link FrontProcess}. */
    public static List<String> node(final String word, final List<String> flags)
    {
        return command(program(word), flags);
    }

    /** Returns a program with the class path of this process. */
    public static ClassCache.Program program(final Class<?> mainClass)
    {
        return new ClassCache.Program(CONSOLE, mainClass.getName(), System.getProperty("java.class.path"));
    }

    /** Returns the program of a node, with only the libraries that it needs. */
    public static ClassCache.Program program(final ProcessKind kind)
    {
        return program(kind.word());
    }

    private static ClassCache.Program program(final String word)
    {
        final NodeProgram node = NodeProgram.of(word);
        return new ClassCache.Program(word, node.mainClass(), node.select(System.getProperty("java.class.path")));
    }

    /** Returns the beginning of a command line: {@code java} and its flags, without a class path. */
    public static List<String> java(final List<String> flags)
    {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(flags);

        return command;
    }

    private static List<String> command(final ClassCache.Program program, final List<String> flags)
    {
        final List<String> command = java(flags);
        command.addAll(ClassCache.ofThisProcess().map((cache) -> cache.flags(program))
            .orElse(List.of("-cp", Platform.shortened(program.classPath()))));
        command.add(program.mainClass());

        return command;
    }

    private static List<String> flags(final String name)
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

        return List.of(properties.getProperty(name).split(" "));
    }
}
