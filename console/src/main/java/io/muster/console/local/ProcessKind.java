package io.muster.console.local;

import java.util.List;
import java.util.Locale;

/** The kinds of processes of a cluster, with memory limits for a machine that runs all of them. */
public enum ProcessKind
{
    /** A replica of the master. */
    MASTER(384, 640),
    /** Connects players. */
    SESSION(256, 256),
    /** Runs instances. */
    GAME(256, 256),
    /** Makes matches. */
    MATCH(256, 128);

    private final int heapMb;
    private final int directMb;

    ProcessKind(final int heapMb, final int directMb)
    {
        this.heapMb = heapMb;
        this.directMb = directMb;
    }

    /** Returns the name on the command line, such as {@code master}. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the maximum heap in megabytes. Memory outside the heap takes about as much again. */
    int heapMb()
    {
        return heapMb;
    }

    /**
     * Returns JVM flags for a node that shares two cores with eight others.
     * <ul>
     * <li>Direct memory of a master: the size of its directories at their default limits.</li>
     * <li>No shared performance data: writing the file causes pauses.</li>
     * <li>Exit on out of memory: a node that continues without one of its threads is worse than a stopped one.</li>
     * </ul>
     */
    List<String> jvmFlags()
    {
        return JvmCommandLine.quickStart(
            "-Xms" + heapMb / 4 + "m",
            "-Xmx" + heapMb + "m",
            "-XX:MaxDirectMemorySize=" + directMb + "m",
            "-XX:+PerfDisableSharedMem",
            "-XX:+ExitOnOutOfMemoryError");
    }
}
