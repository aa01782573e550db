package io.muster.node.disk;

import io.muster.node.platform.FileModes;
import io.muster.node.platform.Platform;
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
 * <p>
 * The system deletes old files of its temporary directory, also while a process needs them. So a node that has a
 * directory for its data keeps these files there.
 */
public final class ScratchDirectory implements AutoCloseable
{
    private static final String PREFIX = "muster-scratch-";
    private static final String LOCK = "lock";

    private static ScratchDirectory inSystem;
    private static ScratchDirectory inData;
    private static Path dataParent;
    private static boolean mayUseData;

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
        if (Platform.DELETES_OPEN_FILES)
        {
            // Elsewhere files may outlast this process, and only the lock lets the next process delete them.
            path.resolve(LOCK).toFile().deleteOnExit();
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*"))
        {
            all.forEach(this::deleteIfAbandoned);
        }
    }

    /** Lets {@link #keepIn} take effect. A process that only prints settings, or that runs tests, never calls this. */
    public static synchronized void allowData()
    {
        mayUseData = true;
    }

    /** Names the place for {@link #ofThisProcess}, and creates nothing. Only the first call of a process counts. */
    public static synchronized void keepIn(final Path parent)
    {
        if (mayUseData && dataParent == null)
        {
            dataParent = parent.toAbsolutePath();
        }
    }

    /** Deletes what earlier processes have left in the place of {@link #keepIn}. */
    public static synchronized void deleteLeftovers()
    {
        if (dataParent != null && Files.isDirectory(dataParent))
        {
            ofThisProcess();
        }
    }

    /** Returns the directory of this process. Without a usable place in the data, it is {@link #ofSystem}. */
    public static synchronized Path ofThisProcess()
    {
        inData = dataParent == null ? null : renewed(inData, dataParent);
        return inData == null ? ofSystem() : inData.path;
    }

    /**
     * Returns a directory of this process in the system's temporary directory, or else that directory itself. It suits
     * native libraries, which a process opens only once, and which the disk of the data may not be allowed to execute.
     */
    public static synchronized Path ofSystem()
    {
        final Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        inSystem = renewed(inSystem, parent);
        return inSystem == null ? parent : inSystem.path;
    }

    /** Returns a directory as long as its lock exists, and otherwise a new one, or null. The parents are private. */
    private static ScratchDirectory renewed(final ScratchDirectory present, final Path parent)
    {
        try
        {
            if (present != null && Files.exists(present.path.resolve(LOCK)))
            {
                return present;
            }
            return new ScratchDirectory(
                DurableFiles.createDirectories(parent, FileModes.attributes(parent, FileModes.PRIVATE_FOLDER)));
        }
        catch (final IOException ex)
        {
            return null;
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
