package io.muster.server.disk;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.replay.backup.BackupDamage;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.StoreFiles;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The backups in the directory of a server. The last good backup is never deleted, and neither is the one from before
 * the last upgrade that the server has finalized. Any thread may use this class.
 */
public final class KeptBackups
{
    /** The file with the name of the held backup. It lies beside the backups, so it outlasts a restore. */
    private static final String HELD = "before-finalize.txt";

    private final BackupFolder folder;
    private final Consumer<String> log;

    private volatile List<Path> damaged = List.of();
    private volatile long lastGoodMs;

    public KeptBackups(final Path dir, final Consumer<String> log)
    {
        folder = new BackupFolder(dir);
        this.log = log;
    }

    public Path dir()
    {
        return folder.dir();
    }

    /** Returns the newest backup that has a description and is not known to be damaged. Reads no other file. */
    public Optional<Path> lastGood()
    {
        final Optional<Path> good = newestFirst().stream()
            .filter((backup) -> !damaged.contains(backup) && holds(() -> BackupManifest.read(backup))).findFirst();
        lastGoodMs = good.map((backup) -> backup.toFile().lastModified()).orElse(0L);
        return good;
    }

    /** Returns the time of the backup that {@link #lastGood} has found last, or 0. */
    public long lastGoodMs()
    {
        return lastGoodMs;
    }

    /** Holds the last good backup in place of the one that was held before, and returns it. */
    public Path holdLastGood()
    {
        final Path backup = lastGood().orElseThrow(() -> ErrorCode.NO_BACKUP.exception("no backup is in " + dir()));
        try
        {
            DurableFiles.write(dir().resolve(HELD), backup.getFileName() + "\n");
            return backup;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + dir().resolve(HELD) + ": " + ex, ex);
        }
    }

    /** Returns the held backup, unless an operator has deleted it. */
    private List<Path> held()
    {
        try
        {
            final String name = Files.readString(dir().resolve(HELD)).strip();
            return folder.backups().stream().filter((backup) -> backup.getFileName().toString().equals(name)).toList();
        }
        catch (final NoSuchFileException none)
        {
            return List.of();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the backups that never give way. */
    List<Path> indispensable()
    {
        return Stream.concat(lastGood().stream(), held().stream()).distinct().toList();
    }

    /** Compares the backups with their hashes, from the newest up to the first good one, and returns that backup. */
    public Optional<Path> verify()
    {
        damaged = newestFirst().stream().takeWhile((backup) -> !holds(() -> requireIntact(backup))).toList();
        return lastGood();
    }

    private static void requireIntact(final Path backup)
    {
        final BackupDamage damage = BackupDamage.find(backup);
        if (damage != null)
        {
            throw damage.exception(backup);
        }
    }

    private static boolean holds(final Runnable check)
    {
        try
        {
            check.run();
            return true;
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }

    private List<Path> newestFirst()
    {
        final List<Path> all = new ArrayList<>(folder.backups());
        Collections.reverse(all);
        return all;
    }

    int count()
    {
        return folder.backups().size();
    }

    /** Returns all backups but the indispensable ones, oldest first; none if no backup is good. */
    List<Path> expendable()
    {
        final List<Path> staying = indispensable();
        return lastGood().isEmpty() ? List.of() :
            folder.backups().stream().filter((it) -> !staying.contains(it)).toList();
    }

    /**
     * Returns the space that the next backup needs beside its copies of the log and the store. The backup copies the
     * versions and pages that the last good one lacks. If it is compressed, a database has both forms for a while.
     */
    public long furtherBytes(final Path masterDir)
    {
        final Optional<Path> good = lastGood();
        final long compressed = good.map((it) -> StoreFiles.in(it).dir().toFile().listFiles()).stream()
            .flatMap(Stream::of).filter((file) -> file.getName().endsWith(".gz"))
            .mapToLong(File::length).max().orElse(0);
        return compressed + FileSizes.missingIn(
            good.stream().map((it) -> it.resolve(VersionFile.FOLDER)).toList(), masterDir.resolve(VersionFile.FOLDER));
    }

    /** Deletes the oldest backups beyond a number, unless the newest backup is damaged. */
    public void prune(final int keep)
    {
        prune(keep, false);
    }

    /** Does the same, but the last backups of other histories stay if the budget may delete them for their space. */
    public void prune(final int keep, final BudgetSettings budget)
    {
        prune(keep, budget.dropsBackups);
    }

    private void prune(final int keep, final boolean sparesHistories)
    {
        final List<Path> all = folder.backups();
        final List<Path> surplus = new ArrayList<>(all.subList(0, Math.max(0, all.size() - keep)));
        surplus.removeAll(held());
        if (sparesHistories && !surplus.isEmpty())
        {
            surplus.removeAll(lastOfEachHistory(all));
        }
        if (!surplus.isEmpty() && verify().equals(Optional.of(all.get(all.size() - 1))))
        {
            delete(surplus);
        }
    }

    /** A server that has lost its data, or starts before their disk is mounted, must not push out all their backups. */
    private static Collection<Path> lastOfEachHistory(final List<Path> oldestFirst)
    {
        final Map<String, Path> last = new HashMap<>();
        oldestFirst.forEach((backup) -> holds(() -> last.put(BackupManifest.read(backup).historyId(), backup)));
        return last.values();
    }

    /** Returns false, and deletes nothing, while a backup is running. */
    synchronized boolean delete(final List<Path> backups)
    {
        return backups.isEmpty() || folder.ifUnlocked(() ->
        {
            // The last good backup may be a copy from elsewhere, which has not reached the disk yet.
            DurableFiles.sync(lastGood().orElse(folder.dir()));
            for (final Path backup : backups.stream().filter(folder.backups()::contains).toList())
            {
                folder.delete(backup);
                log.accept("backup: Deleted " + backup);
            }
            return null;
        });
    }

    /** Returns the backups that are being written, or that a killed process has left. */
    List<Path> partials()
    {
        return folder.partials();
    }

    /** Deletes what killed processes have left. */
    synchronized void deletePartials()
    {
        if (!folder.partials().isEmpty())
        {
            folder.ifUnlocked(() ->
            {
                folder.deletePartials();
                return null;
            });
        }
    }
}
