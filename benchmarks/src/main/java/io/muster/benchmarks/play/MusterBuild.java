package io.muster.benchmarks.play;

import io.muster.console.Muster;
import io.muster.operations.local.JvmCommandLine;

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
 * A build of Muster, which starts {@code serve} with its own libraries and JVM flags. The launch script would not do:
 * it rebuilds a changed checkout, and cannot extend the class path.
 *
 * @param java the program and its flags.
 */
record MusterBuild(List<String> java, String classPath)
{
    private static final String SAMPLES = "game.samples";

    /** Returns the build of this process, with the flags of the variable {@code MUSTER_JVM}. */
    static MusterBuild own()
    {
        final List<String> java = JvmCommandLine.java(JvmCommandLine.SERVER);
        java.addAll(words(System.getenv().getOrDefault("MUSTER_JVM", "")));
        return new MusterBuild(java, System.getProperty("java.class.path"));
    }

    /** @throws IOException unless the directory is a built checkout or an unpacked archive. */
    static MusterBuild in(final Path root) throws IOException
    {
        final Path ofArchive = root.resolve("lib/jvm.properties");
        final boolean isArchive = Files.exists(ofArchive);
        final Properties flags = new Properties();
        try (Reader reader = Files.newBufferedReader(isArchive ? ofArchive :
            root.resolve("operations/target/classes/io/muster/operations/local/jvm.properties")))
        {
            flags.load(reader);
        }
        final List<String> java = new ArrayList<>(List.of(JvmCommandLine.java(List.of()).getFirst()));
        // A build that also runs on Java 17 has the flags for newer versions apart.
        Stream.of("jvm.options", "jvm.options.24", "jvm.options.server")
            .forEach((name) -> java.addAll(words(flags.getProperty(name, ""))));
        return new MusterBuild(
            java, root.resolve(isArchive ? "lib" : "console/target/lib").toRealPath() + File.separator + "*");
    }

    private static List<String> words(final String line)
    {
        return Stream.of(line.split("\\s+")).filter((word) -> !word.isEmpty()).toList();
    }

    /** Returns the command of {@code serve}, to which options are appended. @param games for the class path. */
    List<String> serveCommand(final List<Path> games, final Path data) throws IOException
    {
        final List<String> command = new ArrayList<>(java);
        command.addAll(List.of(
            "-cp", games.stream().map((game) -> game + File.pathSeparator).collect(Collectors.joining()) + classPath,
            Muster.class.getName(), "serve", "--data", data.toString()));
        // A build without this setting always runs the sample games.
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
}
