package io.muster.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads the processor time of a JVM's optimizing compiler, which a server that runs for days does not pay. */
public final class CompilerTime
{
    private CompilerTime()
    {
    }

    /** Returns the time so far; 0 for other programs, and on other systems than Linux. */
    public static long nanosOf(final ProcessHandle process)
    {
        try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(process.pid()), "task")))
        {
            return threads.mapToLong(CompilerTime::nanosOf).sum();
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    private static long nanosOf(final Path thread)
    {
        try
        {
            return !Files.readString(thread.resolve("comm")).startsWith("C2 Compiler") ? 0 :
                Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
        }
        catch (final IOException ended)
        {
            return 0;
        }
    }
}
