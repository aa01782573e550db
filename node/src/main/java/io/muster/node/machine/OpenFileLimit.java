package io.muster.node.machine;

import com.sun.management.UnixOperatingSystemMXBean;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The number of files that a process may open; each connection needs one. The JVM has already raised the soft limit to
 * the hard one.
 */
public final class OpenFileLimit
{
    /** The sockets of a process that talks to each node of a cluster, at the default of {@code master.nodesMax}. */
    public static final SocketDemand OF_NODES = new SocketDemand(256, "other nodes");

    /** Files, libraries and other sockets of a process. */
    private static final int RESERVED = 500;

    private final long filesMax;

    /**
     * The sockets that a process needs at its limits.
     *
     * @param purpose continues "sockets for", and names the setting that determines the number.
     */
    public record SocketDemand(int sockets, String purpose)
    {
    }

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

    /** Reports a limit that is too low. The process may start all the same, since a smaller load may fit. */
    public void warn(final SocketDemand demand, final Consumer<String> warnings)
    {
        if (demand.sockets > connectionsMax())
        {
            warnings.accept(ErrorCode.OPEN_FILES_LOW.exception(String.format(Locale.ROOT,
                "the limit of open files is %,d, but the process may need %,d: %,d sockets for %s, and %,d other files",
                filesMax, demand.sockets + RESERVED, demand.sockets, demand.purpose, RESERVED)).report());
        }
    }

    /** Returns a coded error for a failure that the limit has caused, or else the failure itself. */
    public Throwable explain(final Throwable failure)
    {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
        {
            // The JDK reports EMFILE only as text. ENFILE, the limit of the machine, continues with "in system".
            final String message = String.valueOf(cause.getMessage());
            if (message.contains("Too many open files") && !message.contains("open files in system"))
            {
                return ErrorCode.OPEN_FILES_EXHAUSTED.exception(String.format(Locale.ROOT,
                    "the process has reached its limit of %,d open files: %s", filesMax, cause), failure);
            }
        }
        return failure;
    }
}
