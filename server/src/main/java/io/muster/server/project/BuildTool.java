package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.platform.Platform;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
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
        require(statusOf(process("Building", root, List.of(arguments))));
    }

    /**
     * Runs the tests. They print on standard error, since a script may read the result of the command.
     *
     * @throws CodedException TESTS_FAILED, after the tool has printed the cause.
     */
    void test(final Path root) throws IOException
    {
        // A quiet Gradle does not name the tests that fail.
        final List<String> arguments = this == MAVEN ? List.of("-q", "-B", "test") : List.of("--console=plain", "test");
        if (statusOf(process("Testing", root, arguments).redirectOutput(Redirect.PIPE).redirectErrorStream(true)) != 0)
        {
            throw ErrorCode.TESTS_FAILED.exception("the tests of " + root + " have not passed, for the reason above");
        }
    }

    private ProcessBuilder process(final String work, final Path root, final List<String> arguments) throws IOException
    {
        final List<String> command = new ArrayList<>(command(root));
        command.addAll(arguments);
        // The tool prints nothing, and may download for minutes.
        System.err.println(work + " " + root + " with " + title + " ...");
        return new ProcessBuilder(command).directory(root.toFile()).inheritIO().redirectInput(Platform.NO_INPUT);
    }

    private static int statusOf(final ProcessBuilder process) throws IOException
    {
        final Process tool = Preflight.start(process);
        final Thread stop = new Thread(tool::destroy, "stop-build");
        Runtime.getRuntime().addShutdownHook(stop);
        tool.getInputStream().transferTo(System.err);
        final int status = tool.onExit().join().exitValue();
        try
        {
            Runtime.getRuntime().removeShutdownHook(stop);
        }
        catch (final IllegalStateException isShuttingDown)
        {
            // The hook has ended the tool.
        }
        return status;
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
