package io.muster.node.machine;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.name.HostAddresses;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.muster.node.error.ErrorCode.DIRECTORY_UNWRITABLE;
import static io.muster.node.error.ErrorCode.DISK_FULL;
import static io.muster.node.error.ErrorCode.HOST_UNKNOWN;
import static io.muster.node.error.ErrorCode.HOST_WILDCARD;
import static io.muster.node.error.ErrorCode.MEMORY_SHORT;
import static io.muster.node.error.ErrorCode.PORT_FORBIDDEN;
import static io.muster.node.error.ErrorCode.PORT_IN_USE;

/**
 * Checks the environment of a process before it binds anything. Each failure is a {@link CodedException} with its own
 * code and sentence. The result is valid at that moment only, so a later bind may still fail.
 */
public final class Preflight
{
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F.:]*");
    private static final Path MEMORY = Path.of("/proc/meminfo");
    /** Classes, compiled code and stacks. */
    private static final long JVM_BYTES = 64 << 20;

    private Preflight()
    {
    }

    /**
     * Checks an address that others receive to connect to it. Names are not resolved, since they may exist only there.
     *
     * @param setting the name of the setting with the address.
     */
    public static void checkReachable(final String setting, final String host)
    {
        final String address = host.replaceAll("[\\[\\]]", "");
        final InetAddress literal =
            ADDRESS.matcher(address).matches() ? new InetSocketAddress(address, 0).getAddress() : null;
        if (literal != null && literal.isAnyLocalAddress())
        {
            throw new CodedException(
                HOST_WILDCARD, setting + ": " + host + " is a wildcard, to which others cannot connect");
        }
    }

    /** Checks that no process uses a TCP port. Port 0 is always free. */
    public static void checkTcpPort(final String host, final int port)
    {
        // A socket that does not listen blocks nobody, even if a process that a library starts just now inherits it.
        try (Socket socket = new Socket())
        {
            // Connections in TIME_WAIT do not occupy the port.
            socket.setReuseAddress(true);
            socket.bind(address(host, port));
        }
        catch (final IOException ex)
        {
            throw notBound("TCP", host, port, ex);
        }
    }

    /** Checks that no process uses a UDP port. Port 0 is always free. */
    public static void checkUdpPort(final String host, final int port)
    {
        resolveUdpPort(host, port);
    }

    /** Checks a UDP port and returns it, or returns a free port for 0. */
    public static synchronized int resolveUdpPort(final String host, final int port)
    {
        try (DatagramChannel channel = DatagramChannel.open())
        {
            channel.bind(address(host, port));
            return ((InetSocketAddress)channel.getLocalAddress()).getPort();
        }
        catch (final IOException ex)
        {
            throw notBound("UDP", host, port, ex);
        }
    }

    /**
     * Starts a process, but not during the check of a UDP port. A new process has all sockets of its parent for a
     * moment, so the checked port would still be in use when the node binds it.
     */
    public static synchronized Process start(final ProcessBuilder process) throws IOException
    {
        return process.start();
    }

    /** Checks the free space of the disk for a path, which need not exist yet. */
    public static void checkDiskSpace(final Path path, final long bytesMin)
    {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }

        final long bytesFree;
        try
        {
            bytesFree = Files.getFileStore(existing).getUsableSpace();
        }
        catch (final IOException ex)
        {
            throw new CodedException(DIRECTORY_UNWRITABLE, "cannot read the free disk space for " + path, ex);
        }
        if (bytesFree < bytesMin)
        {
            throw new CodedException(DISK_FULL, "the disk for " + path + " has " + mebibytes(bytesFree) +
                " free, but " + mebibytes(bytesMin) + " are required");
        }
    }

    /** Checks that a directory exists or can be created, and is writable. */
    public static void checkWritable(final Path directory)
    {
        try
        {
            DurableFiles.createDirectories(directory);
            final Path probe = Files.createTempFile(directory, "muster-", ".probe");
            Files.write(probe, new byte[]{ 1 });
            Files.delete(probe);
        }
        catch (final IOException ex)
        {
            if (CodedException.isDiskFull(ex))
            {
                throw new CodedException(DISK_FULL, "no space left to write in " + directory, ex);
            }
            throw new CodedException(DIRECTORY_UNWRITABLE, "cannot write in " + directory + ": " + ex, ex);
        }
    }

    /**
     * Checks the available memory of the machine, and of the container that this process runs in. Only implemented for
     * Linux; succeeds on other systems.
     */
    public static void checkMemory(final long bytesMin)
    {
        final long ofMachine = memoryBytesFree();
        final long ofContainer = MemoryLimit.read().freeBytes();
        final long bytesFree = Math.min(ofMachine, ofContainer);
        if (bytesFree < bytesMin)
        {
            throw new CodedException(MEMORY_SHORT, "the " + (ofContainer < ofMachine ? "container" : "machine") +
                " has " + mebibytes(bytesFree) + " of memory available, but " + mebibytes(bytesMin) + " are required");
        }
    }

    /**
     * Checks that this JVM fits into the memory limit of its container, if there is one. Otherwise the kernel would
     * kill the process later, without a message.
     *
     * @param offHeapBytes what the process allocates outside the heap, as far as it is known.
     */
    public static void checkContainer(final long offHeapBytes)
    {
        checkContainer(offHeapBytes, Runtime.getRuntime().maxMemory(), MemoryLimit.read().limitBytes());
    }

    static void checkContainer(final long offHeapBytes, final long heapBytes, final long limitBytes)
    {
        final long bytes = heapBytes + offHeapBytes + JVM_BYTES;
        if (limitBytes < bytes)
        {
            throw new CodedException(MEMORY_SHORT, "the memory limit of the container is " + mebibytes(limitBytes) +
                ", but the process may use " + mebibytes(bytes) + ": " + mebibytes(heapBytes) + " of heap (-Xmx), " +
                mebibytes(offHeapBytes) + " outside of it, and " + mebibytes(JVM_BYTES) + " for the JVM itself");
        }
    }

    private static long memoryBytesFree()
    {
        if (!Files.isReadable(MEMORY))
        {
            return Long.MAX_VALUE;
        }
        try (Stream<String> lines = Files.lines(MEMORY))
        {
            return lines.filter((line) -> line.startsWith("MemAvailable:"))
                .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst().orElse(Long.MAX_VALUE);
        }
        catch (final IOException ex)
        {
            return Long.MAX_VALUE;
        }
    }

    /** True if only processes of this machine can reach an address. */
    public static boolean isLoopback(final String host)
    {
        final InetAddress address = HostAddresses.SYSTEM.awaitAddressOf(Endpoint.withoutBrackets(host));
        return address != null && address.isLoopbackAddress();
    }

    private static InetSocketAddress address(final String host, final int port)
    {
        final InetAddress address = HostAddresses.SYSTEM.awaitAddressOf(host);
        if (address == null)
        {
            throw new CodedException(HOST_UNKNOWN, "cannot resolve the host " + host);
        }
        return new InetSocketAddress(address, port);
    }

    /** Returns the error for a port that could not be bound, with its number. */
    public static CodedException notBound(final String protocol, final String host, final int port, final Throwable ex)
    {
        final String message = String.valueOf(ex.getMessage());
        if (message.contains("assign"))
        {
            return new CodedException(HOST_UNKNOWN, host + " is not an address of this machine", ex);
        }
        if (message.contains("denied"))
        {
            return new CodedException(PORT_FORBIDDEN, protocol + " port " + port + " needs superuser rights", ex);
        }
        return new CodedException(
            PORT_IN_USE, protocol + " port " + port + " of " + host + " is in use by another process", ex);
    }

    private static String mebibytes(final long bytes)
    {
        return (bytes >> 20) + " MiB";
    }
}
