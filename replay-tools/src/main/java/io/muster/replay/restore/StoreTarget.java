package io.muster.replay.restore;

import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.StoreFiles;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The directory that receives the SQLite databases of a backup.
 * <p>
 * A store that has survived is newer than any backup, so it stays unless the operator asks to replace it. The spools of
 * the game nodes continue that newer store: after older databases they would apply late writes without the earlier
 * ones. So they are renamed whenever databases are restored.
 */
public final class StoreTarget
{
    private static final String SPOOLS = "spool";

    private final StoreFiles target;
    private final List<Path> databases;
    private final boolean isKept;

    /**
     * @param isReplaced true if existing databases are to be renamed.
     * @throws CodedException CLUSTER_ALIVE if a process uses a database that is to be replaced; FILE_UNWRITABLE.
     */
    public StoreTarget(final Path backup, final Path into, final boolean isReplaced)
    {
        target = StoreFiles.in(into);
        try
        {
            databases = BackupManifest.read(backup).databases().stream().map(backup::resolve).toList();
            final List<Path> existing = target.databases();
            isKept = !existing.isEmpty() && !isReplaced;
            if (isReplaced && databases.isEmpty())
            {
                throw ErrorCode.OPTION_INVALID.exception("--replace-store: " + backup + " has no databases; " +
                    "for PostgreSQL and Couchbase see docs/operating/backup.md#restore-the-store");
            }
            if (isReplaced)
            {
                existing.stream().filter(TargetDirectories::isLocked).findFirst().ifPresent((database) ->
                {
                    throw ErrorCode.CLUSTER_ALIVE.exception("a running world node uses " + database.toAbsolutePath());
                });
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot read " + ex.getMessage(), ex);
        }
    }

    /** Prints what {@link #write} does. */
    public void describe(final PrintWriter out)
    {
        if (databases.isEmpty())
        {
            final Path spools = target.dir().resolveSibling(SPOOLS);
            if (Files.exists(spools))
            {
                out.println("Keeps     " + spools + "; rename it if you also restore the databases of the store");
            }
            return;
        }
        out.println(isKept ?
            "Keeps     " + target.dir() + ", which is newer than the backup; --replace-store goes back to the backup" :
            "          the store and the accounts as they were at the end of the backup: " +
            databases.stream().map((file) -> file.getFileName().toString()).collect(Collectors.joining(", ")));
    }

    /** Copies the databases. The directory gets its name when it is complete. */
    public void write(final PrintWriter out)
    {
        if (databases.isEmpty() || isKept)
        {
            return;
        }
        final Path partial = target.dir().resolveSibling(StoreFiles.NAME + ".partial");
        try
        {
            FileTrees.delete(partial);
            DurableFiles.createDirectories(partial);
            for (final Path database : databases)
            {
                BlockGzip.copyPlain(database, partial.resolve(database.getFileName()));
            }
            final String suffix = AsideDirectories.suffix();
            for (final Path dir : List.of(target.dir().resolveSibling(SPOOLS), target.dir()))
            {
                if (Files.exists(dir))
                {
                    final Path aside = dir.resolveSibling(dir.getFileName() + suffix);
                    out.println("Renamed   " + DurableFiles.rename(dir, aside));
                }
            }
            out.println("Restored  " + DurableFiles.rename(partial, target.dir()));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + ex.getMessage(), ex);
        }
        finally
        {
            FileTrees.delete(partial);
        }
    }
}
