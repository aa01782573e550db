package io.muster.game.crash;

import io.muster.codecs.CrashKind;
import io.muster.codecs.crash.CrashLimits;
import io.muster.node.text.JarList;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.NanoClock;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The crashes that wait for the game agent, and the files that replay them. Any thread may add a crash.
 * <p>
 * A defect may crash thousands of instances at once, and each report is dozens of commands in the log. So crashes
 * beyond {@value #CRASHES_PER_SECOND_MAX} in a second are only counted and printed by the node.
 */
public final class CrashQueue
{
    static final int CRASHES_PER_SECOND_MAX = 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Queue<Crash> waiting = new ManyToOneConcurrentArrayQueue<>(CrashLimits.CRASHES_MAX);
    private final NanoClock clock;
    private final String capture;
    private final String jars;

    private long windowEndNs;
    private int windowCount;

    /**
     * @param captureDir of the node, or null if it captures nothing.
     * @param jarFiles   the setting game.jars.
     */
    public CrashQueue(final NanoClock clock, final Path captureDir, final String jarFiles)
    {
        this.clock = clock;
        windowEndNs = clock.nanoTime();
        capture = captureDir == null ? "" : wholeOr(captureDir.toString(), "CAPTURE");
        jars = wholeOr(JarList.textOf(
            JarList.of(jarFiles).stream().map((file) -> file.toAbsolutePath().normalize()).toList()), "JAR");
    }

    /** A path that is cut would be wrong, so a placeholder replaces a long path. */
    private static String wholeOr(final String path, final String placeholder)
    {
        return path.getBytes(StandardCharsets.UTF_8).length <= CrashLimits.TEXT_BYTES_MAX ? path : placeholder;
    }

    /** Queues a crash, unless there are too many. The rate does not limit a fatal crash, which is the last. */
    public synchronized void add(final Crash crash)
    {
        final long nowNs = clock.nanoTime();
        if (nowNs - windowEndNs >= 0)
        {
            windowEndNs = nowNs + SECOND_NS;
            windowCount = 0;
        }
        if (windowCount++ < CRASHES_PER_SECOND_MAX || crash.kind() == CrashKind.FATAL)
        {
            waiting.offer(crash);
        }
    }

    /** Removes the oldest crash and returns its commands, or returns null. Only the game agent may call this. */
    public CrashCommands poll()
    {
        final Crash crash = waiting.poll();
        return crash == null ? null : new CrashCommands(crash, capture, jars);
    }
}
