package io.muster.node.capture;

import io.muster.node.disk.FileIdentity;
import io.muster.node.error.CodedException;
import io.muster.node.machine.Preflight;
import io.muster.node.platform.FileModes;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import static io.muster.node.error.ErrorCode.DIRECTORY_IN_USE;
import static io.muster.node.error.ErrorCode.DIRECTORY_UNWRITABLE;

/** Locks a capture directory against other processes. The operating system releases the lock when the process ends. */
final class CaptureLock implements AutoCloseable
{
    private final Path dir;
    private FileChannel channel;
    private FileIdentity identity;

    CaptureLock(final Path dir)
    {
        this.dir = dir;
        acquire();
    }

    /** Locks the directory again if it was deleted, since the lock of a deleted file excludes no other process. */
    void renew() throws IOException
    {
        if (!channel.isOpen() || identity == null || identity.loss().isPresent())
        {
            channel.close();
            acquire();
        }
    }

    private void acquire()
    {
        final Path path = dir.resolve("capture.lock");
        Preflight.checkWritable(dir);
        try
        {
            restrict(dir);
            channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lock() == null)
            {
                channel.close();
                throw new CodedException(DIRECTORY_IN_USE, "another process captures into " + dir);
            }
            identity = FileIdentity.of(path).orElse(null);
        }
        catch (final IOException ex)
        {
            throw new CodedException(DIRECTORY_UNWRITABLE, "cannot write in " + dir + ": " + ex, ex);
        }
    }

    /** Allows only the owner to read the directory, since captures contain what players have written. */
    static void restrict(final Path dir) throws IOException
    {
        try
        {
            FileModes.set(dir, FileModes.PRIVATE_FOLDER);
        }
        catch (final FileSystemException ignored)
        {
            // It belongs to another user, such as the volume of a container, who decides about its permissions.
        }
    }

    private FileLock lock() throws IOException
    {
        try
        {
            return channel.tryLock();
        }
        catch (final OverlappingFileLockException ex)
        {
            return null;
        }
    }

    @Override
    public void close() throws IOException
    {
        channel.close();
    }
}
