package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a measurement in a separate JVM, which writes its {@link EngineMeasurements} to a file, the last argument. */
final class BenchmarkProcess
{
    private static final long MIB = 1 << 20;

    private BenchmarkProcess()
    {
    }

    /**
     * Runs a measurement and waits for its result.
     *
     * @param heapBytes   size of the heap.
     * @param directBytes maximum size of direct buffers.
     * @throws CodedException ENGINE_FAILED.
     */
    static EngineMeasurements run(
        final Class<?> mainClass, final long heapBytes, final long directBytes, final String... arguments)
    {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-XX:+UseParallelGC", "-Xms" + heapBytes / MIB + "m", "-Xmx" + heapBytes / MIB + "m",
            "-XX:MaxDirectMemorySize=" + directBytes / MIB + "m"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        command.addAll(List.of(arguments));
        try
        {
            final Path file = Files.createTempFile("muster-bench-", ".json");
            try
            {
                command.add(file.toString());
                final int status = runProcess(command);
                if (status != 0)
                {
                    throw ErrorCode.ENGINE_FAILED.exception(
                        "the process of " + String.join(" ", arguments) + " ended with status " + status);
                }
                return EngineMeasurements.read(file);
            }
            finally
            {
                Files.delete(file);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Keeps the child's input open, because the child ends with it: see {@link ParentWatchdog}. */
    private static int runProcess(final List<String> command) throws IOException
    {
        final Process process = new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
        try
        {
            return process.waitFor();
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            return 1;
        }
    }
}
