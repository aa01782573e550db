package io.muster.node.machine;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Classes that are already parsed and verified, which a JVM maps at its start instead of loading them from jars. This
 * is the JDK's Application Class-Data Sharing (JEP 310). Each program has a file of its own, since a file is valid for
 * one class path only. Only classes from jars and from the JDK are cached.
 *
 * @param directory of the files, for one version of Java.
 */
public record ClassCache(Path directory)
{
    /** The system property with the directory. Without it no cache is used. */
    public static final String PROPERTY = "muster.classCache";

    /**
     * The flag for a file whose classes are also linked (JEP 483). A JVM loads all of them at its start, so this suits
     * only a program that uses most of its classes in each run.
     */
    public static final String LINKED = "-XX:+AOTClassLinking";

    private static final String FILE_FLAG = "-XX:SharedArchiveFile=";

    /** A program with a file of its own. @param name of the file, the same for all with the same class path. */
    public record Program(String name, String mainClass, String classPath)
    {
        private List<String> entries(final boolean areJars)
        {
            return Stream.of(classPath.split(File.pathSeparator)).filter((entry) -> entry.endsWith(".jar") == areJars)
                .toList();
        }
    }

    /** Returns the cache that this process was started with, if any. */
    public static Optional<ClassCache> ofThisProcess()
    {
        return Optional.of(System.getProperty(PROPERTY, "")).filter((name) -> !name.isEmpty())
            .map((name) -> new ClassCache(Path.of(name)));
    }

    /** True for the flags to remove when a directory of the class path replaces classes of a jar. */
    public static boolean isFlag(final String flag)
    {
        return flag.startsWith(FILE_FLAG) || flag.startsWith("-D" + PROPERTY + "=");
    }

    /** Returns the JVM flag with which each process lists the classes that it loads, in a file of a directory. */
    public static String listFlag(final Path lists)
    {
        return "-XX:DumpLoadedClassList=" + lists.resolve("%p.list");
    }

    /**
     * Returns the JVM flags of a program, which end with its class path. They select the program's file if it is newer
     * than all jars. The jars then come before the directories of the class path, as the JVM requires.
     */
    public List<String> flags(final Program program)
    {
        final String property = "-D" + PROPERTY + "=" + directory;
        final List<String> jars = program.entries(true);
        final long createdMs = file(program).toFile().lastModified();
        if (createdMs == 0 || jars.stream().anyMatch((jar) -> new File(jar).lastModified() > createdMs))
        {
            return List.of(property, "-cp", program.classPath());
        }
        final List<String> ordered = Stream.concat(jars.stream(), program.entries(false).stream()).toList();

        return List.of(property, FILE_FLAG + file(program), "-cp", String.join(File.pathSeparator, ordered));
    }

    /**
     * Creates or replaces the file of a program, which takes some seconds. Running processes are not affected.
     *
     * @param jvm    the command {@code java} and the flags with which the program runs, and perhaps {@link #LINKED}.
     * @param lists  a directory that processes with {@link #listFlag} have written to. Those with the program's main
     *               class count.
     * @param hosted programs that can run inside this one. Their lists count too.
     * @throws CodedException FILE_UNWRITABLE, with the last line of the JVM's output.
     */
    public void create(final Program program, final List<String> jvm, final Path lists, final Program... hosted)
    {
        try
        {
            final Path classes = Files.write(lists.resolve(program.name() + ".classes"),
                merge(lists, Stream.concat(Stream.of(program), Stream.of(hosted)).toList()));
            final Path log = lists.resolve(program.name() + ".log");
            final Path draft = Files.createDirectories(directory).resolve(program.name() + ".tmp");
            final List<String> command = new ArrayList<>(jvm);
            command.addAll(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classes, FILE_FLAG + draft,
                "-cp", String.join(File.pathSeparator, program.entries(true))));
            final Process dump =
                Preflight.start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
            // The future of the exit needs a thread of the common pool, all of which may be waiting here.
            if (dump.waitFor() != 0)
            {
                Files.deleteIfExists(draft);
                throw new IOException(Files.readAllLines(log).stream().reduce("", (earlier, last) -> last));
            }
            DurableFiles.sync(draft);
            DurableFiles.rename(draft, file(program));
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot create " + file(program) + ": " + ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", ex);
        }
    }

    private Path file(final Program program)
    {
        return directory.resolve(program.name() + ".jsa");
    }

    /** The JDK numbers the classes of a list, and names the source of those that another class loader has loaded. */
    private static Set<String> merge(final Path lists, final List<Program> programs) throws IOException
    {
        final Set<String> classes = new LinkedHashSet<>();
        try (Stream<Path> files = Files.list(lists))
        {
            for (final Path list : files.filter((file) -> file.toString().endsWith(".list")).toList())
            {
                final String text = Files.readString(list);
                if (programs.stream().anyMatch((program) -> text.contains(program.mainClass().replace('.', '/'))))
                {
                    // A process that was killed may have left half a line.
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().filter((line) -> !line.contains(" source: "))
                        .forEach((line) -> classes.add(line.replaceFirst(" id: \\d+$", "")));
                }
            }
        }

        return classes;
    }
}
