package io.muster.server;

import io.muster.node.machine.LogoutCleaner;

import java.io.File;
import java.nio.file.Path;

/**
 * Chooses the place for the files of a server's media drivers. A server stops if these files are deleted.
 * <p>
 * Shared memory is the best place, since nothing of it is written to a disk. But systemd deletes the shared memory of
 * an ordinary user at each last logout, and old files of the temporary directory, which stands in for a small {@code
 * /dev/shm}. In these cases the files go into the data. There the kernel can also take their memory back.
 */
final class ServerBuffers
{
    /** On a fuller disk the buffers would take the room that the server needs to start. */
    static final long DISK_BYTES_MIN = 512L << 20;

    private ServerBuffers()
    {
    }

    /** Returns the folder for the drivers' directories in the data. */
    static Path in(final Path data)
    {
        return data.resolve("tmp").resolve("buffers");
    }

    /** Returns the folder for the drivers' directories. @param usual the folder that {@code up} would take. */
    static Path folder(final Path usual, final Path data)
    {
        File existing = data.toAbsolutePath().toFile();
        while (!existing.exists() && existing.getParentFile() != null)
        {
            existing = existing.getParentFile();
        }
        return folder(usual, data, LogoutCleaner.SYSTEM.appliesToUser(), existing.getUsableSpace());
    }

    static Path folder(final Path usual, final Path data, final boolean losesSharedMemory, final long diskFreeBytes)
    {
        final boolean isSafe = usual.equals(Path.of("/dev/shm")) && !losesSharedMemory;
        return isSafe || diskFreeBytes < DISK_BYTES_MIN ? usual : in(data);
    }
}
