package io.muster.deploy;

import org.junit.jupiter.api.Assumptions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A program that has ended, with its standard output and standard error. */
record Execution(int status, String out, String err)
{
    static Execution of(final String... command) throws IOException
    {
        return of(Map.of(), List.of(command));
    }

    static Execution of(final Map<String, String> environment, final List<String> command) throws IOException
    {
        final Path err = Files.createTempFile("muster-", ".err");
        try
        {
            final ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
            builder.environment().putAll(environment);
            final Process process = builder.start();
            process.getOutputStream().close();
            final String out = process.inputReader().lines().collect(Collectors.joining("\n"));
            return new Execution(process.onExit().join().exitValue(), out, Files.readString(err));
        }
        finally
        {
            Files.delete(err);
        }
    }

    /** Returns the standard output. */
    String requireSuccess()
    {
        assertEquals(0, status, out + err);
        return out;
    }

    void requireFailure(final int expectedStatus, final String text)
    {
        assertEquals(expectedStatus, status, out + err);
        assertTrue((out + err).contains(text), out + err);
    }

    /** Skips the test on a machine without a program. */
    static void assumeInstalled(final String program)
    {
        Assumptions.assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch((dir) -> Files.isExecutable(Path.of(dir, program))), program + " is not on the PATH");
    }
}
