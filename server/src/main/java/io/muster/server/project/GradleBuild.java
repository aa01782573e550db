package io.muster.server.project;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the jar of a Gradle project. Gradle lists the project's own jar and its libraries, and they are joined here,
 * so the project needs no plugin for that.
 *
 * @param work a directory for the list and the jar.
 */
record GradleBuild(Path root, Path work)
{
    static final List<String> FILES = List.of("build.gradle", "build.gradle.kts", "settings.gradle",
        "settings.gradle.kts", "gradle.properties", "gradle/libs.versions.toml");

    private static final String SCRIPT = "muster.init.gradle";
    private static final String OF_THE_NODE = "(muster-game-api|agrona)(-\\d.*)?\\.jar";

    static boolean isAt(final Path root)
    {
        return FILES.stream().limit(2).map(root::resolve).anyMatch(Files::isRegularFile);
    }

    /** Returns a text that changes when a source of any module is saved, added or removed. */
    String fingerprint()
    {
        final List<Path> modules = Stream.concat(Stream.of(root), listed("module ")).toList();
        return ProjectBuild.fingerprint(modules.stream().flatMap((module) -> FILES.stream().map(module::resolve)),
            modules.stream().map((module) -> module.resolve("src/main")).toList());
    }

    /**
     * Returns the jar. Gradle always runs, since only it knows all inputs of a build.
     *
     * @throws CodedException BUILD_FAILED, after Gradle has printed its errors.
     */
    Path run() throws IOException
    {
        final Path script = Files.createDirectories(work).resolve(SCRIPT);
        try (InputStream text = GradleBuild.class.getResourceAsStream(SCRIPT))
        {
            DurableFiles.write(script, text.readAllBytes());
        }
        BuildTool.GRADLE.run(root, "--quiet", "--console=plain", "--init-script", script.toAbsolutePath().toString(),
            "musterFiles");

        final List<Path> parts = listed("jar ").filter(Files::exists)
            .filter((part) -> !part.getFileName().toString().matches(OF_THE_NODE)).toList();
        final String state = ProjectBuild.fingerprint(parts.stream(), parts);
        final Path jar = work.resolve("game.jar");
        final Path stamp = work.resolve("sources.txt");
        if (!Files.exists(jar) || !Files.exists(stamp) || !Files.readString(stamp).equals(state))
        {
            final JoinedJar joined = new JoinedJar();
            for (final Path part : parts)
            {
                joined.add(part);
            }
            joined.write(jar, true);
            DurableFiles.write(stamp, state);
        }
        return jar;
    }

    private Stream<Path> listed(final String kind)
    {
        try
        {
            return Files.readAllLines(work.resolve("gradle-files.txt")).stream().filter((it) -> it.startsWith(kind))
                .map((line) -> Path.of(line.substring(kind.length())));
        }
        catch (final IOException beforeTheFirstBuild)
        {
            return Stream.empty();
        }
    }
}
