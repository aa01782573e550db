package io.muster.operations.host;

import io.muster.node.log.LogFormat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the state of a process from files: those of the operating system, and its log. */
public final class ProcessFiles
{
    private static final int LOG_TAIL_BYTES = 16 << 10;
    private static final String ERROR_PREFIX = "muster: ";
    private static final Pattern RECOVERY = Pattern.compile(ERROR_PREFIX + "(.+) is back");

    private ProcessFiles()
    {
    }

    /** True if the process runs. A zombie process does not count. */
    public static boolean isRunning(final ProcessHandle process)
    {
        return process.isAlive() && !isZombie(process);
    }

    /** A node that outlived the console is reaped by the init process, which may take seconds. */
    private static boolean isZombie(final ProcessHandle process)
    {
        try
        {
            final String stat = Files.readString(Path.of("/proc", String.valueOf(process.pid()), "stat"));
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        }
        catch (final IOException ex)
        {
            // The process has been reaped, or the system has no /proc.
            return false;
        }
    }

    /**
     * Returns the last error that a node has reported since it was ready, without {@code muster:}, or null. An outage
     * that has ended does not count. It reads only the end of the log, which may be long, and which may just
     * have been rotated.
     */
    static String lastError(final Path file)
    {
        final String tail = tailOf(file);
        return lastError(tail.length() < LOG_TAIL_BYTES / 2 ? tailOf(LogRotation.older(file, 1)) + tail : tail);
    }

    private static String tailOf(final Path file)
    {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r"))
        {
            log.seek(Math.max(0, log.length() - LOG_TAIL_BYTES));
            final byte[] tail = new byte[(int)Math.min(log.length(), LOG_TAIL_BYTES)];
            log.readFully(tail);
            return new String(tail, StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            return "";
        }
    }

    static String lastError(final String log)
    {
        String error = null;
        for (final String line : log.lines().map(LogFormat::toPlain).toList())
        {
            final Matcher recovery = RECOVERY.matcher(line);
            if (line.startsWith("ready ") ||
                error != null && recovery.matches() && error.contains(" " + recovery.group(1) + " "))
            {
                error = null;
            }
            else if (line.startsWith(ERROR_PREFIX + "M"))
            {
                error = line.substring(ERROR_PREFIX.length());
            }
        }
        return error;
    }
}
