package io.muster.node.machine;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Process ids that were read from files. A process id alone proves nothing: after a restart a container gives the same
 * ids to other processes, most often 1 to the process that reads the file.
 */
public final class ProcessIds
{
    /** The kernel reports the time of its own start in seconds, so the start of a process may seem too early. */
    private static final long START_PRECISION_MS = 1_000;
    private static final long TICK_MS = 10;
    private static final int STATE_FIELD = 0;
    private static final int START_FIELD = 19;
    private static final Pattern BOOT_S = Pattern.compile("\\nbtime (\\d+)");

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

    /** True if another process with this id has mapped a file. No clock is involved. False where that is unknown. */
    public static boolean hasMapped(final long pid, final Path file)
    {
        try
        {
            return isAnother(pid) && read(pid + "/maps").contains(" " + file.toRealPath() + "\n");
        }
        catch (final IOException deleted)
        {
            return false;
        }
    }

    /** Threads have ids of the same range as processes. */
    private static boolean isAnother(final long pid)
    {
        return pid != ProcessHandle.current().pid() && read(pid + "/status").contains("\nTgid:\t" + pid + "\n");
    }

    /**
     * Returns a word that only this run of a process has, and that no step of the clock changes. It is empty if the
     * process has ended, or the system is not Linux.
     */
    public static Optional<String> identityOf(final long pid)
    {
        return stat(pid, START_FIELD).map((ticks) -> ticks + "@" + read("sys/kernel/random/boot_id").strip());
    }

    /**
     * Returns the start of a process by the clock as it is set now, or 0. The JDK reads the time of the boot only once,
     * so in a process that has seen a step of the clock, its start times are wrong by that step.
     */
    public static long startMs(final ProcessHandle process)
    {
        final Matcher boot = BOOT_S.matcher(read("stat"));
        return stat(process.pid(), START_FIELD).filter((ticks) -> boot.find())
            .map((ticks) -> Long.parseLong(boot.group(1)) * 1_000 + Long.parseLong(ticks) * TICK_MS)
            .or(() -> process.info().startInstant().map(Instant::toEpochMilli)).orElse(0L);
    }

    /** True if the process has ended, and its parent has not noticed yet. In a container the parent may never do so. */
    private static boolean isZombie(final long pid)
    {
        return stat(pid, STATE_FIELD).filter("Z"::equals).isPresent();
    }

    /** The name of the program is in parentheses and may contain any character. The fields count from there. */
    private static Optional<String> stat(final long pid, final int field)
    {
        final String stat = read(pid + "/stat");
        return Stream.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ")).skip(field).findFirst();
    }

    /** Returns a file below {@code /proc}, or an empty text. */
    private static String read(final String file)
    {
        // The files of /proc/sys end after a first read of any length, so that read needs a buffer.
        try (InputStream in = new BufferedInputStream(Files.newInputStream(Path.of("/proc", file))))
        {
            return new String(in.readAllBytes(), UTF_8);
        }
        catch (final IOException noSuchProcess)
        {
            return "";
        }
    }
}
