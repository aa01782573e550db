package io.muster.benchmarks.play;

import io.muster.console.Muster;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A built checkout or an unpacked archive of Muster. It starts {@code serve} with the libraries and the JVM flags of
 * that build. The launch script would not do: it rebuilds a changed checkout, and cannot extend the class path.
 *
 * @param addedFlags further flags of the JVM, separated by spaces.
 */
record MusterBuild(Path root, String addedFlags)
{
    private static final String SAMPLES = "game.samples";

    /** Returns the build of this process, with the flags of the variable {@code MUSTER_JVM}. */
    static MusterBuild own()
    {
        return new MusterBuild(
            Path.of(System.getProperty("muster.root", ".")), System.getenv().getOrDefault("MUSTER_JVM", ""));
    }

    boolean exists()
    {
        return Files.isRegularFile(jvmProperties()) && Files.isDirectory(libraries());
    }

    /** Returns the command of {@code serve}, to which options are appended. @param games for the class path. */
    List<String> serveCommand(final List<Path> games, final Path data) throws IOException
    {
        final Properties flags = new Properties();
        try (Reader reader = Files.newBufferedReader(jvmProperties()))
        {
            flags.load(reader);
        }
        final List<String> command =
            new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        // A build that also runs on Java 17 has the flags for newer versions apart.
        Stream.of(flags.getProperty("jvm.options"), flags.getProperty("jvm.options.24", ""),
            flags.getProperty("jvm.options.server"), addedFlags)
            .flatMap((line) -> Stream.of(line.split("\\s+"))).filter((flag) -> !flag.isEmpty()).forEach(command::add);
        final String classPath = games.stream().map((game) -> game + File.pathSeparator).collect(Collectors.joining()) +
            libraries() + File.separator + "*";
        command.addAll(List.of(
            "-Dmuster.root=" + root, "-cp", classPath, Muster.class.getName(), "serve", "--data", data.toString()));
        if (printSettings(command).contains(SAMPLES))
        {
            command.addAll(List.of("--set", SAMPLES + "=true"));
        }
        return command;
    }

    private static String printSettings(final List<String> command) throws IOException
    {
        final Process process = new ProcessBuilder(Stream.concat(command.stream(), Stream.of("--print-settings"))
            .toList()).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private Path jvmProperties()
    {
        return isArchive() ? root.resolve("lib/jvm.properties") :
            root.resolve("operations/target/classes/io/muster/operations/local/jvm.properties");
    }

    private Path libraries()
    {
        return root.resolve(isArchive() ? "lib" : "console/target/lib");
    }

    private boolean isArchive()
    {
        return Files.exists(root.resolve("lib/jvm.properties"));
    }
}
