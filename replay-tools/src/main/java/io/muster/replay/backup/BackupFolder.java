package io.muster.replay.backup;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A directory with one subdirectory for each backup, named by its time. Names with {@code .partial} are incomplete. */
public final class BackupFolder
{
    private static final String PARTIAL = ".partial";
    static final DateTimeFormatter NAME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path dir;

    public BackupFolder(final Path dir)
    {
        this.dir = dir;
    }

    public Path dir()
    {
        return dir;
    }

    /** Returns the complete backups, oldest first. */
    public List<Path> backups()
    {
        return list((name) -> !name.endsWith(PARTIAL));
    }

    /** Returns the backups that are being written or deleted, and those that interrupted runs have left. */
    public List<Path> partials()
    {
        return list((name) -> name.endsWith(PARTIAL));
    }

    /** Returns the newest backup. @throws io.muster.node.error.CodedException NO_BACKUP. */
    public Path newest()
    {
        final List<Path> backups = backups();
        if (backups.isEmpty())
        {
            throw ErrorCode.NO_BACKUP.exception("there is no backup in " + dir.toAbsolutePath());
        }
        return backups.get(backups.size() - 1);
    }

    private List<Path> list(final Predicate<String> isListed)
    {
        if (!Files.isDirectory(dir))
        {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(dir))
        {
            return entries.filter((entry) -> entry.getFileName().toString().matches("\\d{4}-.*Z(-\\d+)?(\\.partial)?"))
                .filter((entry) -> isListed.test(entry.getFileName().toString())).sorted().toList();
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    /** Work that reads and writes files. */
    public interface FileWork<T>
    {
        T run() throws IOException;
    }

    /**
     * Locks the directory during some work, so that two runs do not delete each other's files.
     *
     * @throws io.muster.node.error.CodedException BACKUP_RUNNING, FILE_UNWRITABLE.
     */
    public <T> T locked(final FileWork<T> work)
    {
        try
        {
            if (!Files.isDirectory(dir))
            {
                // Backups contain the names of players.
                DurableFiles.createDirectories(dir, FileModes.attributes(dir, FileModes.PRIVATE_FOLDER));
            }
            try (FileChannel channel = FileChannel.open(
                dir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
            {
                if (isLocked(channel))
                {
                    return work.run();
                }
            }
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
        throw ErrorCode.BACKUP_RUNNING.exception("another backup is running in " + dir.toAbsolutePath());
    }

    /** Does the same, but returns false if another run has the lock. */
    public boolean ifUnlocked(final FileWork<?> work)
    {
        try
        {
            locked(work);
            return true;
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.BACKUP_RUNNING)
            {
                throw ex;
            }
            return false;
        }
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

    /** Updates the copy of the record of erasures, unless another run has the lock. @return true after a change. */
    public boolean keepErasuresOf(final Path data)
    {
        final AtomicBoolean isChanged = new AtomicBoolean();
        ifUnlocked(() -> isChanged.getAndSet(ErasureFiles.in(data).copyTo(ErasureFiles.in(dir))));
        return isChanged.get();
    }

    /** Deletes what interrupted runs have left. Lock the folder first. */
    public void deletePartials()
    {
        partials().forEach(FileTrees::delete);
    }

    /** Deletes what interrupted runs have left, and creates the directory of a new backup. Lock the folder first. */
    Path begin()
    {
        deletePartials();
        final String time = nextTime();
        String name = time;
        for (int i = 1; Files.exists(dir.resolve(name)); i++)
        {
            name = time + "-" + i;
        }
        try
        {
            return Files.createDirectory(dir.resolve(name + PARTIAL));
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    /** After the clock was set back, the new backup must still be the last by name, or it would be pruned first. */
    private String nextTime()
    {
        final String now = NAME.format(Instant.now());
        final String newest = backups().stream().map((backup) -> backup.getFileName().toString().replaceAll("Z.+", "Z"))
            .reduce(now, (latest, name) -> name.compareTo(latest) > 0 ? name : latest);
        try
        {
            return newest.equals(now) ? now : NAME.format(Instant.from(NAME.parse(newest)).plusSeconds(1));
        }
        catch (final DateTimeParseException renamed)
        {
            return now;
        }
    }

    /** Syncs a complete backup, and then gives it its final name. */
    Path complete(final Path partial)
    {
        final String name = partial.getFileName().toString();
        try
        {
            DurableFiles.sync(partial);
            return DurableFiles.rename(partial, dir.resolve(name.substring(0, name.length() - PARTIAL.length())));
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    /** Deletes a backup. It first loses its name, so that a half deleted one is never taken for a damaged one. */
    public void delete(final Path backup)
    {
        try
        {
            FileTrees.delete(DurableFiles.rename(backup, dir.resolve(backup.getFileName() + PARTIAL)));
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    private static RuntimeException unwritable(final IOException ex)
    {
        return ErrorCode.FILE_UNWRITABLE.exception("cannot write " + ex.getMessage(), ex);
    }
}
