package io.muster.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Process ids that were read from files. A process id alone proves nothing: after a restart a container gives the same
 * ids to other processes, most often 1 to the process that reads the file.
 */
public final class ProcessIds
{
    /** The kernel reports the time of its own start in seconds, so the start of a process may seem too early. */
    private static final long START_PRECISION_MS = 1_000;

    private ProcessIds()
    {
    }

    /** True if another running process has this id, and was running at that time. */
    public static boolean wasRunning(final long pid, final long epochMs)
    {
        return pid != ProcessHandle.current().pid() && !isZombie(pid) &&
            ProcessHandle.of(pid).filter(ProcessHandle::isAlive)
            .map((process) -> process.info().startInstant()
                .map((start) -> start.toEpochMilli() <= epochMs + START_PRECISION_MS).orElse(true))
            .orElse(false);
    }

    /** True if the process has ended, and its parent has not noticed yet. In a container the parent may never do so. */
    private static boolean isZombie(final long pid)
    {
        try
        {
            // The name of the program is in parentheses and may contain any character. The state follows it.
            final String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), ISO_8859_1);
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        }
        catch (final IOException noSuchProcess)
        {
            return false;
        }
    }
}
