package io.muster.node;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The program of a kind of node, as described by {@code META-INF/muster/KIND.properties} of its module. A node is
 * started with these libraries only, without tools, tests or benchmarks.
 *
 * @param mainClass a name, since the console is compiled without the modules of nodes.
 * @param libraries artifacts that the process needs, such as {@code agrona}.
 */
public record NodeProgram(String mainClass, SortedSet<String> libraries)
{
    private static final Pattern JAR = Pattern.compile("(?:.*/)?([^/]+?)-\\d[^/]*\\.jar");
    /** The classes of a module that is not packaged, such as {@code node/target/classes}. */
    private static final Pattern CLASSES = Pattern.compile(".*/([a-z-]+)/target/classes/?");

    /** @param kind {@code master}, {@code session} or {@code game}; its module must be on the class path. */
    public static NodeProgram of(final String kind)
    {
        final Properties properties = propertiesOf(kind);
        return new NodeProgram(
            properties.getProperty("main"), new TreeSet<>(List.of(properties.getProperty("libraries").split("\\s+"))));
    }

    /**
     * Returns the JVM flag for the direct memory of a kind of node that computes it. The property {@code memory} names
     * a class with a static method {@code jvmFlag}, since the console is compiled without the modules of nodes.
     */
    public static String memoryFlag(final String kind)
    {
        try
        {
            return (String)Class.forName(propertiesOf(kind).getProperty("memory")).getMethod("jvmFlag").invoke(null);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("the memory of " + kind + " nodes cannot be computed", ex);
        }
    }

    private static Properties propertiesOf(final String kind)
    {
        final Properties properties = new Properties();
        try (InputStream stream = NodeProgram.class.getResourceAsStream("/META-INF/muster/" + kind + ".properties"))
        {
            if (stream == null)
            {
                throw new IllegalStateException("the module of " + kind + " nodes is not on the class path");
            }
            properties.load(stream);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return properties;
    }

    /**
     * Returns the entries of a class path that the node needs.
     *
     * @throws IllegalStateException if a library is missing.
     */
    public String select(final String classPath)
    {
        final Map<String, String> entriesByFile = new LinkedHashMap<>();
        final SortedSet<String> missing = new TreeSet<>(libraries);
        for (final String entry : classPath.split(File.pathSeparator))
        {
            final String artifact = artifactOf(entry);
            if (libraries.contains(artifact))
            {
                missing.remove(artifact);
                entriesByFile.putIfAbsent(entry.endsWith(".jar") ? new File(entry).getName() : artifact, entry);
            }
        }
        if (!missing.isEmpty())
        {
            throw new IllegalStateException("a node needs " + missing + ", which the class path lacks: " + classPath);
        }
        return String.join(File.pathSeparator, entriesByFile.values());
    }

    /** Returns the artifact names of a class path, with the same names for compiled and packaged modules. */
    public static SortedSet<String> artifacts(final String classPath)
    {
        final SortedSet<String> artifacts = new TreeSet<>();
        for (final String entry : classPath.split(File.pathSeparator))
        {
            artifacts.add(artifactOf(entry));
        }
        artifacts.remove("");
        return artifacts;
    }

    private static String artifactOf(final String entry)
    {
        final String path = entry.replace(File.separatorChar, '/');
        final Matcher jar = JAR.matcher(path);
        final Matcher classes = CLASSES.matcher(path);
        return jar.matches() ? jar.group(1) : classes.matches() ? "muster-" + classes.group(1) : "";
    }
}
