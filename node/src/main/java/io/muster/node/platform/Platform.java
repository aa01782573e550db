package io.muster.node.platform;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The operating system of this process, and the way in which it starts other programs. */
public final class Platform
{
    public static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    /** The input of a process that reads nothing. */
    public static final File NO_INPUT = new File(IS_WINDOWS ? "NUL" : "/dev/null");

    /** The launch script, as a user calls it in its folder. */
    public static final String LAUNCHER = IS_WINDOWS ? ".\\muster" : "./muster";

    /** Windows cannot delete a jar that a class loader still has open. */
    public static final boolean DELETES_OPEN_FILES = !IS_WINDOWS;

    /** Under Wine a selector never reports a connected UDP socket again once a datagram of it has been refused. */
    public static final boolean SELECTOR_MISSES_REFUSED_SOCKETS = IS_WINDOWS;

    private Platform()
    {
    }

    static boolean isWsl()
    {
        return System.getenv("WSL_DISTRO_NAME") != null || System.getProperty("os.version").matches(".*[Mm]icrosoft.*");
    }

    /** Returns the script of a tool on the PATH, such as {@code npm}. */
    public static Optional<Path> tool(final String name)
    {
        return Stream.of(Optional.ofNullable(System.getenv("PATH")).orElse("").split(File.pathSeparator))
            .flatMap((folder) -> scripts(new File(folder.replace("\"", "")), name))
            .filter(File::canExecute).map(File::toPath).findFirst();
    }

    /**
     * Returns the words that start the wrapper of a build tool in a folder, such as {@code mvnw}. Git on Windows may
     * have given a shell script its line ends, and has dropped the mode.
     */
    public static Optional<List<String>> wrapper(final Path folder, final String name) throws IOException
    {
        final Optional<File> script = scripts(folder.toAbsolutePath().toFile(), name).findFirst();
        if (script.isEmpty() || IS_WINDOWS)
        {
            return script.map((it) -> List.of(it.toString()));
        }
        final String text = new String(Files.readAllBytes(script.get().toPath()), UTF_8);
        final String shell = text.lines().limit(1).anyMatch((it) -> it.matches("#!.*bash")) ? "bash" : "sh";
        return Optional.of(text.contains("\r\n") ?
            List.of(shell, "-c", text.replace("\r\n", "\n"), script.get().toString()) :
            List.of(shell, script.get().toString()));
    }

    private static Stream<File> scripts(final File folder, final String name)
    {
        return (IS_WINDOWS ? Stream.of(".cmd", ".bat", ".exe") : Stream.of(""))
            .map((suffix) -> new File(folder, name + suffix)).filter(File::isFile);
    }

    /**
     * Asks a child in the foreground to stop. Windows can only kill a process, but has given the Ctrl-C of a console
     * to the child too.
     */
    public static void askToStop(final Process child)
    {
        if (child.supportsNormalTermination())
        {
            child.destroy();
        }
    }

    /** Windows limits a command line to 32,767 characters, so there a whole folder of jars is named by a star. */
    public static String shortened(final String classPath)
    {
        if (!IS_WINDOWS)
        {
            return classPath;
        }
        final List<File> entries = Stream.of(classPath.split(File.pathSeparator)).map(File::new).toList();
        return String.join(File.pathSeparator, entries.stream().map((entry) ->
        {
            final File folder = entry.getAbsoluteFile().getParentFile();
            final File[] jars = entry.isFile() ? folder.listFiles((in, name) -> name.endsWith(".jar")) : null;
            return (jars != null && entries.containsAll(List.of(jars)) ? new File(folder, "*") : entry).toString();
        }).distinct().toList());
    }
}
