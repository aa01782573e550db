package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.platform.Platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A program that builds projects. The wrapper of a project takes precedence over the program on the PATH. */
enum BuildTool
{
    MAVEN("Maven", "mvnw", "mvn"), GRADLE("Gradle", "gradlew", "gradle");

    private final String title;
    private final String wrapper;
    private final String program;

    BuildTool(final String title, final String wrapper, final String program)
    {
        this.title = title;
        this.wrapper = wrapper;
        this.program = program;
    }

    /** @throws CodedException BUILD_FAILED, after the tool has printed its errors. */
    void run(final Path root, final String... arguments) throws IOException
    {
        final List<String> command = new ArrayList<>(command(root));
        command.addAll(List.of(arguments));
        // The tool prints nothing, and may download for minutes.
        System.err.println("Building " + root + " with " + title + " ...");
        final Process tool = Preflight.start(
            new ProcessBuilder(command).directory(root.toFile()).inheritIO().redirectInput(Platform.NO_INPUT));
        final Thread stop = new Thread(tool::destroy, "stop-build");
        Runtime.getRuntime().addShutdownHook(stop);
        final int status = tool.onExit().join().exitValue();
        try
        {
            Runtime.getRuntime().removeShutdownHook(stop);
        }
        catch (final IllegalStateException isShuttingDown)
        {
            // The hook has ended the tool.
        }
        require(status);
    }

    /** A module of Gradle has its wrapper above it, beside the settings. */
    private List<String> command(final Path root) throws IOException
    {
        Path top = root;
        while (this == GRADLE && top != null && !top.resolve("settings.gradle").toFile().exists() &&
            !top.resolve("settings.gradle.kts").toFile().exists())
        {
            top = top.getParent();
        }
        final Optional<List<String>> own = Platform.wrapper(top == null ? root : top, wrapper);
        return own.or(() -> Platform.tool(program).map((it) -> List.of(it.toString()))).orElseThrow(() ->
            ErrorCode.BUILD_FAILED.exception(root + " has no " + wrapper + " for this system, and the PATH has no " +
            program + "; " + (this == MAVEN ? "`muster update` adds the wrapper" : "install Gradle")));
    }

    static void require(final int exitStatus)
    {
        if (exitStatus != 0)
        {
            throw ErrorCode.BUILD_FAILED.exception("the build has failed, for the reason above");
        }
    }
}
