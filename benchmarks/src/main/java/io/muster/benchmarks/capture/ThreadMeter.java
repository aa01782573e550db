package io.muster.benchmarks.capture;

import com.sun.management.ThreadMXBean;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Measures allocations and processor time of Muster's threads in this process. Threads with the same name are added.
 */
final class ThreadMeter
{
    /** The capture writers of both nodes, which run Chronicle Queue. */
    static final String CAPTURE = "capture";

    private static final Pattern MEASURED =
        Pattern.compile("session|game-agent|game-worker-\\d+|gateway-.*|" + CAPTURE);

    private final ThreadMXBean bean = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final List<String> names = new ArrayList<>();
    private final List<long[]> ids = new ArrayList<>();

    /** Selects among the threads that run now. */
    ThreadMeter()
    {
        final ThreadInfo[] all = bean.getThreadInfo(bean.getAllThreadIds());
        Arrays.stream(all)
            .filter((thread) -> thread != null && MEASURED.matcher(thread.getThreadName()).matches())
            .map(ThreadInfo::getThreadName)
            .distinct()
            .sorted()
            .forEach((name) ->
            {
                names.add(name);
                ids.add(Arrays.stream(all)
                    .filter((thread) -> thread != null && thread.getThreadName().equals(name))
                    .mapToLong(ThreadInfo::getThreadId)
                    .toArray());
            });
    }

    List<String> names()
    {
        return names;
    }

    /** Returns the allocated bytes in the order of the names. */
    long[] allocatedBytes()
    {
        return ids.stream().mapToLong((group) -> LongStream.of(bean.getThreadAllocatedBytes(group)).sum()).toArray();
    }

    /** Returns the processor time in the order of the names. */
    long[] cpuNs()
    {
        return ids.stream().mapToLong((group) -> LongStream.of(bean.getThreadCpuTime(group)).sum()).toArray();
    }
}
