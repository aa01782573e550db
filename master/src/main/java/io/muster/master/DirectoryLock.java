package io.muster.master;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * An exclusive lock on a directory. The kernel releases it when the process ends for any reason. It therefore needs
 * neither a pid nor a clock, and it works between containers that share a volume.
 */
final class DirectoryLock implements AutoCloseable
{
    private final FileChannel channel;

    private DirectoryLock(final FileChannel channel)
    {
        this.channel = channel;
    }

    /** @throws CodedException DIRECTORY_IN_USE if another process holds the lock. */
    static DirectoryLock acquire(final Path directory)
    {
        final Path file = fileOf(directory);
        try
        {
            final FileChannel channel = FileChannel.open(file, CREATE, WRITE);
            if (isLocked(channel))
            {
                return new DirectoryLock(channel);
            }
            channel.close();
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.DIRECTORY_UNWRITABLE, file + " cannot be locked: " + ex, ex);
        }
        throw new CodedException(
            ErrorCode.DIRECTORY_IN_USE, directory.toAbsolutePath() + " is in use by another running replica");
    }

    /** Returns the file that is locked. */
    static Path fileOf(final Path directory)
    {
        return directory.resolve("lock");
    }

    private static boolean isLocked(final FileChannel channel) throws IOException
    {
        try
        {
            final FileLock lock = channel.tryLock();
            return lock != null;
        }
        catch (final OverlappingFileLockException ex)
        {
            return false;
        }
    }

    @Override
    public void close() throws IOException
    {
        channel.close();
    }
}
