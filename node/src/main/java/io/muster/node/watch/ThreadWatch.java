package io.muster.node.watch;

import io.muster.node.time.RunClock;
import org.agrona.concurrent.IdleStrategy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds agent threads that hang: those without a duty cycle for {@value #HANGING_S} seconds. A thread that waits for a
 * disk does not count, because a restart would not make the disk faster.
 */
public final class ThreadWatch
{
    static final int HANGING_S = 30;

    /** Frames of the JDK above the one that names the operation. */
    private static final int FRAMES_MAX = 6;
    private static final List<String> DISK_CLASSES = List.of(
        "sun.nio.ch.FileChannelImpl", "sun.nio.ch.FileDispatcherImpl", "sun.nio.ch.UnixFileDispatcherImpl",
        "java.nio.MappedMemoryUtils", "java.io.RandomAccessFile", "java.io.FileOutputStream");

    private final List<WatchedThread> threads = new CopyOnWriteArrayList<>();

    /** Returns an idle strategy that behaves as the given one. The thread that uses it is watched until it ends. */
    public WatchedThread watch(final IdleStrategy idleStrategy)
    {
        final WatchedThread watched = new WatchedThread(idleStrategy);
        threads.add(watched);
        return watched;
    }

    /** Returns the longest duty cycle of each running thread by its name, in the last seconds, up to a minute. */
    public Map<String, Long> longestCyclesNs(final int windowS)
    {
        final long nowNs = RunClock.INSTANCE.nanoTime();
        return threads.stream().filter((it) -> it.thread() != null && it.thread().isAlive()).collect(
            Collectors.toMap((it) -> it.thread().getName(), (it) -> it.timer().longestNs(nowNs, windowS), Math::max));
    }

    /** Returns a sentence about a thread that hangs, or null. */
    public String problem()
    {
        return problem(RunClock.INSTANCE.nanoTime());
    }

    String problem(final long nowNs)
    {
        // A thread may use several idle strategies, so the latest of them counts.
        final Map<Thread, Long> silences = new HashMap<>();
        threads.stream().filter((watched) -> watched.thread() != null).forEach((watched) ->
            silences.merge(watched.thread(), nowNs - watched.cycledNs(), Math::min));
        return silences.entrySet().stream().filter((it) -> isHanging(it.getKey(), it.getValue())).findFirst()
            .map((it) -> "the thread " + it.getKey().getName() + " has hung for " +
                TimeUnit.NANOSECONDS.toSeconds(it.getValue()) + " s")
            .orElse(null);
    }

    private static boolean isHanging(final Thread thread, final long silenceNs)
    {
        return silenceNs >= TimeUnit.SECONDS.toNanos(HANGING_S) && thread.isAlive() &&
            !isWaitingForDisk(thread.getStackTrace());
    }

    static boolean isWaitingForDisk(final StackTraceElement[] frames)
    {
        for (int i = 0; i < Math.min(FRAMES_MAX, frames.length); i++)
        {
            if (DISK_CLASSES.contains(frames[i].getClassName()))
            {
                return true;
            }
        }
        return false;
    }
}
