package io.muster.console.command;

import com.sun.management.UnixOperatingSystemMXBean;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * The number of files that a process may open; each connection needs one. The JVM has already raised the soft limit to
 * the hard one.
 */
public final class OpenFileLimit
{
    /** Files, libraries and other sockets of a process. */
    private static final int RESERVED = 500;

    private final long filesMax;

    OpenFileLimit(final long filesMax)
    {
        this.filesMax = filesMax;
    }

    /** Returns the limit of this process, which its child processes inherit. */
    public static OpenFileLimit ofThisProcess()
    {
        return new OpenFileLimit(
            ManagementFactory.getOperatingSystemMXBean() instanceof final UnixOperatingSystemMXBean system ?
                system.getMaxFileDescriptorCount() : Long.MAX_VALUE);
    }

    /** Returns the number of connections that are possible; 0 if there are none. */
    public long connectionsMax()
    {
        return Math.max(0, filesMax - RESERVED);
    }

    /** @throws CodedException OPEN_FILES_SHORT if so many connections are not possible. */
    public void require(final int connections)
    {
        if (connections > connectionsMax())
        {
            throw ErrorCode.OPEN_FILES_SHORT.exception(String.format(Locale.ROOT,
                "%,d connections need %,d open files, and a process may open %,d",
                connections, connections + RESERVED, filesMax));
        }
    }
}
