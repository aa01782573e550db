package io.muster.node.disk;

import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * A directory for the temporary files that live as long as their process, such as copies of jars and native libraries.
 * A killed process cannot delete its files, so each process deletes the directories whose lock is free.
 */
public final class ScratchDirectory implements AutoCloseable
{
    private static final String PREFIX = "muster-scratch-";
    private static final String LOCK = "lock";

    private static ScratchDirectory ofProcess;

    final Path path;
    private final FileChannel lock;

    ScratchDirectory(final Path parent) throws IOException
    {
        path = Files.createTempDirectory(parent, PREFIX);
        path.toFile().deleteOnExit();
        // No other process may find the lock before it is held.
        lock = FileChannel.open(path.resolve("new"), CREATE_NEW, WRITE);
        lock.lock();
        DurableFiles.rename(path.resolve("new"), path.resolve(LOCK));
        path.resolve(LOCK).toFile().deleteOnExit();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*"))
        {
            all.forEach(this::deleteIfAbandoned);
        }
    }

    /** Returns the directory of this process. If that cannot be made, it is the system's temporary directory. */
    public static synchronized Path ofThisProcess()
    {
        final Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        try
        {
            if (ofProcess == null || !Files.exists(ofProcess.path))
            {
                ofProcess = new ScratchDirectory(parent);
            }
            return ofProcess.path;
        }
        catch (final IOException ex)
        {
            return parent;
        }
    }

    private void deleteIfAbandoned(final Path other)
    {
        try
        {
            if (!other.equals(path) && Files.isDirectory(other, NOFOLLOW_LINKS) &&
                Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(path)) && isFree(other.resolve(LOCK)))
            {
                IoUtil.delete(other.toFile(), true);
            }
        }
        catch (final IOException | OverlappingFileLockException ignored)
        {
            // Its process starts or runs, or another process deletes it.
        }
    }

    private static boolean isFree(final Path lockFile) throws IOException
    {
        try (FileChannel channel = FileChannel.open(lockFile, WRITE))
        {
            return channel.tryLock() != null;
        }
    }

    /** Leaves the directory to the next process. */
    @Override
    public void close() throws IOException
    {
        lock.close();
    }
}
