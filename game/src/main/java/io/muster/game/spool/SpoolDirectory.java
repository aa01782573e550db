package io.muster.game.spool;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import org.agrona.CloseHelper;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

/** The files of a spool in a directory. The kernel releases the lock when the process ends for any reason. */
public final class SpoolDirectory implements SpoolDisk
{
    private static final String SUFFIX = ".spool";
    private static final String LOCK = "spool.lock";
    private static final int DIGITS = 19;
    /** Open segments. Beyond this limit the oldest is closed, which is never the one that is being written. */
    private static final int CHANNELS_MAX = 64;

    private final Path directory;
    private final TreeMap<Long, FileChannel> channels = new TreeMap<>();
    private FileChannel lock;

    public SpoolDirectory(final Path directory)
    {
        this.directory = directory.toAbsolutePath();
    }

    @Override
    public boolean exists()
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.anyMatch(SpoolDirectory::isSegment);
        }
        catch (final IOException ex)
        {
            // A directory that cannot be listed may hold writes, so the caller must fail when it opens the spool.
            return Files.isDirectory(directory);
        }
    }

    /** @throws io.muster.node.error.CodedException SPOOL_IN_USE if another node holds the lock. */
    @Override
    public long[] open() throws IOException
    {
        if (lock == null)
        {
            createDirectory();
            lock = acquireLock();
        }
        try (Stream<Path> files = Files.list(directory))
        {
            return files.filter(SpoolDirectory::isSegment)
                .mapToLong((file) -> Long.parseLong(file.getFileName().toString(), 0, DIGITS, 10)).sorted().toArray();
        }
    }

    private static boolean isSegment(final Path file)
    {
        return file.getFileName().toString().matches("[0-8][0-9]{18}\\" + SUFFIX);
    }

    /** The spool holds players' documents, so only the node's user may read it. */
    private void createDirectory() throws IOException
    {
        if (!Files.isDirectory(directory))
        {
            DurableFiles.createDirectories(directory, FileModes.attributes(directory, FileModes.PRIVATE_FOLDER));
        }
    }

    /** Returns the file that stays open as long as the spool does. */
    public Path lockFile()
    {
        return directory.resolve(LOCK);
    }

    private FileChannel acquireLock() throws IOException
    {
        final FileChannel channel = FileChannel.open(lockFile(), CREATE, WRITE);
        if (isLocked(channel))
        {
            return channel;
        }
        channel.close();
        throw ErrorCode.SPOOL_IN_USE.exception(directory + " is the spool of another running game node");
    }

    private static boolean isLocked(final FileChannel channel) throws IOException
    {
        try
        {
            return channel.tryLock() != null;
        }
        catch (final OverlappingFileLockException ex)
        {
            return false;
        }
    }

    @Override
    public void create(final long base) throws IOException
    {
        FileChannel.open(fileOf(base), CREATE, WRITE).close();
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public long length(final long base) throws IOException
    {
        return channelOf(base).size();
    }

    @Override
    public void read(final long base, final long offset, final ByteBuffer into) throws IOException
    {
        final long shift = offset - into.position();
        while (into.hasRemaining())
        {
            if (channelOf(base).read(into, shift + into.position()) < 0)
            {
                throw new EOFException(nameOf(base) + " is too short");
            }
        }
    }

    @Override
    public void write(final long base, final long offset, final ByteBuffer from) throws IOException
    {
        final long shift = offset - from.position();
        while (from.hasRemaining())
        {
            channelOf(base).write(from, shift + from.position());
        }
    }

    @Override
    public void sync(final long base) throws IOException
    {
        channelOf(base).force(false);
    }

    @Override
    public void truncate(final long base, final long length) throws IOException
    {
        channelOf(base).truncate(length);
    }

    @Override
    public void delete(final long base) throws IOException
    {
        CloseHelper.quietClose(channels.remove(base));
        Files.deleteIfExists(fileOf(base));
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public String nameOf(final long base)
    {
        return fileOf(base).toString();
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(channels.values());
        CloseHelper.quietClose(lock);
        channels.clear();
        lock = null;
    }

    private FileChannel channelOf(final long base) throws IOException
    {
        if (!channels.containsKey(base))
        {
            if (channels.size() == CHANNELS_MAX)
            {
                channels.pollFirstEntry().getValue().close();
            }
            channels.put(base, FileChannel.open(fileOf(base), READ, WRITE));
        }
        return channels.get(base);
    }

    private Path fileOf(final long base)
    {
        return directory.resolve(String.format(Locale.ROOT, "%0" + DIGITS + "d", base) + SUFFIX);
    }
}
