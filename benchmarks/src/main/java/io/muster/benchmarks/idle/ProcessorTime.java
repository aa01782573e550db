package io.muster.benchmarks.idle;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The processor time that a process has used since its start, read from {@code /proc}.
 *
 * @param ticks    of all its threads, including those that have ended; a tick is 10 ms.
 * @param byThread ticks by the name of the thread. Threads with the same name are added.
 */
record ProcessorTime(long ticks, Map<String, Long> byThread)
{
    static final int TICKS_PER_SECOND = 100;

    /** Positions of the user and the system time after the name of the thread. */
    private static final int USER = 11;
    private static final int SYSTEM = 12;

    /** @throws CodedException PROCESSOR_TIME_UNKNOWN without {@code /proc} or without the process. */
    static ProcessorTime of(final long pid)
    {
        final Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> threads = Files.list(process.resolve("task")))
        {
            final Map<String, Long> byThread = new TreeMap<>();
            for (final Path thread : threads.toList())
            {
                addThread(thread.resolve("stat"), byThread);
            }
            return new ProcessorTime(ticks(Files.readString(process.resolve("stat"))), byThread);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.PROCESSOR_TIME_UNKNOWN,
                "cannot read " + ex.getMessage() + ", or process " + pid + " has ended");
        }
    }

    /** Returns the time since an earlier measurement. */
    ProcessorTime since(final ProcessorTime earlier)
    {
        final Map<String, Long> difference = new TreeMap<>();
        byThread.forEach((name, now) -> difference.put(name, now - earlier.byThread.getOrDefault(name, 0L)));
        return new ProcessorTime(ticks - earlier.ticks, difference);
    }

    /** Returns the threads with the most time first. */
    List<Map.Entry<String, Long>> busiestThreads()
    {
        return byThread.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .toList();
    }

    static String nameOf(final String stat)
    {
        return stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
    }

    /** Returns user and system time. The name may contain spaces and parentheses. */
    static long ticks(final String stat)
    {
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(fields[USER]) + Long.parseLong(fields[SYSTEM]);
    }

    private static void addThread(final Path file, final Map<String, Long> byThread)
    {
        try
        {
            final String stat = Files.readString(file);
            byThread.merge(nameOf(stat), ticks(stat), Long::sum);
        }
        catch (final IOException ignored)
        {
            // The thread has ended meanwhile.
        }
    }
}
