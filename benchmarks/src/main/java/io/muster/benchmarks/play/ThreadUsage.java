package io.muster.benchmarks.play;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The processor time and the wake-ups of threads, as Linux counts them.
 *
 * @param name    without a number at its end, so that the threads of a pool have the same name.
 * @param wakeUps the times that a thread got a processor, also after it was preempted.
 */
record ThreadUsage(String name, long processorNs, long wakeUps)
{
    /** Returns the usage of each thread since its start, by its directory in {@code /proc}; none on other systems. */
    static Map<Path, ThreadUsage> read(final List<ProcessHandle> processes)
    {
        final Map<Path, ThreadUsage> threads = new HashMap<>();
        for (final ProcessHandle process : processes)
        {
            final File[] tasks = new File("/proc/" + process.pid() + "/task").listFiles();
            for (final File task : Objects.requireNonNullElse(tasks, new File[0]))
            {
                add(task.toPath(), threads);
            }
        }
        return threads;
    }

    private static void add(final Path task, final Map<Path, ThreadUsage> threads)
    {
        try
        {
            final String[] numbers = Files.readString(task.resolve("schedstat")).strip().split(" ");
            threads.put(task, new ThreadUsage(Files.readString(task.resolve("comm")).replaceAll("[-#\\d\\s]+$", ""),
                Long.parseLong(numbers[0]), Long.parseLong(numbers[2])));
        }
        catch (final IOException ignored)
        {
            // The thread has ended meanwhile.
        }
    }

    /** Returns the usage between two readings for each name, the busiest first. Threads that have ended are missing. */
    static List<ThreadUsage> between(final Map<Path, ThreadUsage> first, final Map<Path, ThreadUsage> last)
    {
        final Map<String, ThreadUsage> byName = new HashMap<>();
        last.forEach((task, usage) -> byName.merge(usage.name,
            first.containsKey(task) ? usage.plus(-1, first.get(task)) : usage, (sum, more) -> sum.plus(1, more)));
        return byName.values().stream().sorted(Comparator.comparingLong(ThreadUsage::processorNs).reversed()).toList();
    }

    private ThreadUsage plus(final int sign, final ThreadUsage other)
    {
        return new ThreadUsage(name, processorNs + sign * other.processorNs, wakeUps + sign * other.wakeUps);
    }
}
