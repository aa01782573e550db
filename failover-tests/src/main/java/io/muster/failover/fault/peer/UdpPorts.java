package io.muster.failover.fault.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the UDP ports of a process, including those that it chose itself. Reads {@code /proc} of Linux. */
final class UdpPorts
{
    private static final String SOCKET = "socket:[";
    private static final int ADDRESS = 1;
    private static final int INODE = 9;
    private static final int HEXADECIMAL = 16;

    private UdpPorts()
    {
    }

    /** Returns the ports in use, or none on another system. */
    static List<Integer> of(final ProcessHandle process)
    {
        final Path sockets = Path.of("/proc", String.valueOf(process.pid()), "net", "udp");
        if (!Files.isReadable(sockets))
        {
            return List.of();
        }
        try
        {
            final Set<String> inodes = inodesOf(process);
            final List<Integer> ports = new ArrayList<>();
            for (final String line : Files.readAllLines(sockets))
            {
                final String[] columns = line.trim().split("\\s+");
                if (inodes.contains(columns[INODE]))
                {
                    final String address = columns[ADDRESS];
                    ports.add(Integer.parseInt(address.substring(address.indexOf(':') + 1), HEXADECIMAL));
                }
            }
            return ports;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Set<String> inodesOf(final ProcessHandle process) throws IOException
    {
        final Set<String> inodes = new HashSet<>();
        try (DirectoryStream<Path> files =
            Files.newDirectoryStream(Path.of("/proc", String.valueOf(process.pid()), "fd")))
        {
            for (final Path file : files)
            {
                addInode(file, inodes);
            }
        }
        return inodes;
    }

    private static void addInode(final Path file, final Set<String> inodes) throws IOException
    {
        try
        {
            final String target = Files.readSymbolicLink(file).toString();
            if (target.startsWith(SOCKET))
            {
                inodes.add(target.substring(SOCKET.length(), target.length() - 1));
            }
        }
        catch (final NoSuchFileException closed)
        {
            // The process has closed the file in the meantime.
        }
    }
}
