package io.muster.replay.backup;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.ReplicaCopier;
import io.muster.master.engine.match.ResultLog;
import io.muster.master.engine.world.StoreDirectory;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.Await;
import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.MatchNodes;
import io.muster.operations.master.MasterPage;
import io.muster.operations.master.MasterPages;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One run of a backup: checks, copies, replays, compares, and only then names the result. */
public final class BackupRun
{
    /** Space for the files of the archive, and for the log that is written during the copy. */
    private static final long RESERVE_BYTES = 256L << 20;
    private static final long SNAPSHOT_WAIT_MS = TimeUnit.MINUTES.toMillis(10);

    private final Path settingsFile;
    private final MasterPages masters;
    private final BackupFolder folder;
    private final StoreFiles store;
    private final RatingFiles ratings;
    private final String build;
    private final Consumer<String> progress;

    private boolean isCompressed;
    private boolean needsDatabases = true;
    private boolean needsRatings = true;
    private Optional<MatchNodes> matchNodes = Optional.empty();

    /** @param store null for a backup of the masters only. */
    public BackupRun(
        final Path settingsFile,
        final BackupFolder folder,
        final StoreFiles store,
        final RatingFiles ratings,
        final String build,
        final Consumer<String> progress)
    {
        this.store = store;
        this.ratings = ratings;
        this.settingsFile = settingsFile;
        masters = MasterPages.of(settingsFile);
        this.folder = folder;
        this.build = build;
        this.progress = progress;
    }

    /** Chooses the form of the backup; see {@link BlockGzip}. By default it is plain. */
    public BackupRun compressed(final boolean isOn)
    {
        isCompressed = isOn;
        return this;
    }

    /** By default a backup fails unless it has all databases of the cluster. */
    public BackupRun needingDatabases(final boolean areNeeded)
    {
        needsDatabases = areNeeded;
        return this;
    }

    /** By default a backup fails if a restore would lose ratings of visitors. */
    public BackupRun needingRatings(final boolean areNeeded)
    {
        needsRatings = areNeeded;
        return this;
    }

    /** Names the nodes that are asked for the ratings if there is no file of them on this machine. */
    public BackupRun asking(final Optional<MatchNodes> nodes)
    {
        matchNodes = nodes;
        return this;
    }

    /**
     * Makes a backup of the masters.
     *
     * @param settingsFile of any process of the cluster.
     * @param dir          directory of all backups.
     * @return the directory of the new backup.
     */
    public static Path run(final Path settingsFile, final Path dir)
    {
        return new BackupRun(settingsFile, new BackupFolder(dir), null, RatingFiles.NONE, "test", (line) -> {})
            .needingDatabases(false).run();
    }

    /**
     * Makes a backup.
     *
     * @return its directory.
     * @throws CodedException BACKUP_RUNNING, NOBODY_LEADS, BACKUP_SPACE_SHORT, REPLICAS_DIFFER, COPY_STALLED,
     *                        STORE_NOT_COPIED, RATINGS_NOT_COPIED, RATINGS_UNUSABLE. Then nothing is left, and earlier
     *                        backups are unchanged.
     */
    public Path run()
    {
        return folder.locked(() ->
        {
            final MasterPage source = source();
            folder.deletePartials();
            requireSpace(source);
            final Path partial = folder.begin();
            try
            {
                copy(source, partial);
                return folder.complete(partial);
            }
            catch (final RuntimeException | IOException ex)
            {
                FileTrees.delete(partial);
                throw ex;
            }
            catch (final InternalError ex)
            {
                // The archive maps its files into memory, and the system reports a full disk in this way.
                FileTrees.delete(partial);
                throw ErrorCode.DISK_FULL.exception(
                    "the disk of " + folder.dir().toAbsolutePath() + " became full during the backup", ex);
            }
        });
    }

    /** Returns the follower with the newest log, or the leader if there is no other master. */
    private MasterPage source()
    {
        // The newest snapshot of the source must be complete, because it is copied.
        if (masters.readAll().stream().anyMatch(MasterPage::isWritingSnapshot))
        {
            progress.accept("waiting for a snapshot that is being written");
        }
        if (!Await.within(SNAPSHOT_WAIT_MS, () -> masters.readAll().stream().noneMatch(MasterPage::isWritingSnapshot)))
        {
            throw ErrorCode.RESULT_UNKNOWN.exception("a master has been writing a snapshot for ten minutes");
        }
        final List<MasterPage> pages = masters.readAll();
        MasterPages.leaderOf(pages);
        return pages.stream()
            .max(Comparator.comparing((MasterPage page) -> !page.isLeader())
                .thenComparingLong((page) -> page.number("applied_position"))).orElseThrow();
    }

    private void requireSpace(final MasterPage source) throws IOException
    {
        final long needed = copiedBytes(List.of(source), store, ratings) + RESERVE_BYTES;
        final long free = Files.getFileStore(folder.dir()).getUsableSpace();
        if (free < needed)
        {
            throw ErrorCode.BACKUP_SPACE_SHORT.exception(String.format(Locale.ROOT,
                "the backup needs %,d MiB, and %s has %,d MiB", needed >> 20, folder.dir().toAbsolutePath(),
                free >> 20));
        }
    }

    /**
     * Returns the size of the copies of the log, the store and the ratings. Opens none of their files.
     *
     * @param sources the masters that may be copied.
     * @param store   null for a backup of the masters only.
     */
    public static long copiedBytes(final List<MasterPage> sources, final StoreFiles store, final RatingFiles ratings)
        throws IOException
    {
        return sources.stream().mapToLong((source) ->
            source.number("snapshot_bytes") + source.commitPosition() - Math.max(source.snapshotPosition(), 0))
            .max().orElse(0) + (store == null ? 0 : store.bytes()) + ratings.bytes();
    }

    private void copy(final MasterPage source, final Path partial) throws IOException
    {
        progress.accept("copying from " + source.name());
        final CommonDigest digest = new CommonDigest(masters);
        new ReplicaCopier(settingsFile, source.member(), progress).copy(partial, digest);
        BackupFiles.strip(partial);
        progress.accept("replaying the copy");
        describe(source.name(), partial, digest.position(), digest.digest());
    }

    /**
     * Replays a copy, and writes its description if the state is that of the masters.
     *
     * @param digestPosition at which the masters had the digest.
     */
    void describe(final String source, final Path partial, final long digestPosition, final long digest)
        throws IOException
    {
        final ReplicaFiles copied = LogDirectory.open(partial);
        try (ReplayedMaster replay = new ReplayedMaster(copied, UnaryOperator.identity()))
        {
            describe(source, partial, digestPosition, digest, replay);
        }
    }

    private void describe(
        final String source,
        final Path partial,
        final long digestPosition,
        final long digest,
        final ReplayedMaster replay) throws IOException
    {
        final long from = replay.position();
        boolean isOn = replay.step();
        final long fromMs = replay.entry().timestampMs();
        while (isOn && replay.position() < digestPosition)
        {
            isOn = replay.step();
        }
        final long digestMs = replay.entry().timestampMs();
        if (replay.position() != digestPosition || replay.engine().digest() != digest)
        {
            throw ErrorCode.REPLICAS_DIFFER.exception("the replay of the copy has another state at position " +
                digestPosition + " than the masters");
        }
        while (replay.step())
        {
            // To the end of the log, so that every entry is known to be readable.
        }
        copyStore(partial, StoreDirectory.databaseIds(replay.engine().tables()));
        copyRatings(partial, ResultLog.needsRatingFile(replay.engine().tables()));
        VersionCopies.add(partial, replay.engine().versions().names(), masters, progress);
        if (isCompressed)
        {
            BackupFiles.shortenCatalog(partial);
        }
        final List<BackupFile> files = hash(partial);
        new BackupManifest(
            build,
            MessageHeaderDecoder.SCHEMA_VERSION,
            Long.toHexString(replay.engine().settings().clusterId()),
            source,
            from,
            replay.position(),
            Instant.ofEpochMilli(fromMs).toString(),
            Instant.ofEpochMilli(replay.entry().timestampMs()).toString(),
            digestPosition,
            Long.toHexString(digest),
            Instant.ofEpochMilli(digestMs).toString(),
            isCompressed ? compress(partial, files) : files.stream().mapToLong(BackupFile::bytes).sum(),
            files).write(partial);
    }

    /**
     * Copies the databases after the log, so that they exist if the copied masters know them.
     *
     * @param clusterIds of the cluster's own databases.
     */
    void copyStore(final Path partial, final List<Long> clusterIds) throws IOException
    {
        final Set<Long> copied =
            store == null ? Set.of() : StoreSnapshot.copy(store, StoreFiles.in(partial).dir(), progress);
        if (!copied.isEmpty() && !clusterIds.isEmpty() && Collections.disjoint(copied, clusterIds))
        {
            throw ErrorCode.STORE_NOT_COPIED.exception(store.dir() + " has the databases of another cluster");
        }
        if (!copied.containsAll(clusterIds))
        {
            if (needsDatabases)
            {
                throw ErrorCode.STORE_NOT_COPIED.exception("the backup would lack the store or the accounts");
            }
            progress.accept("the store or the accounts need a backup of their own");
        }
    }

    /** @param isFileNeeded false if the copied masters have all results of visitors. */
    void copyRatings(final Path partial, final boolean isFileNeeded) throws IOException
    {
        final boolean hasFile =
            !ratings.files().isEmpty() || matchNodes.isPresent() && RatingFiles.fetchInto(partial, matchNodes.get());
        if (isFileNeeded && !hasFile)
        {
            if (needsRatings)
            {
                throw ErrorCode.RATINGS_NOT_COPIED.exception("the backup would lack the ratings of visitors");
            }
            progress.accept("the ratings of visitors need a backup of their own");
        }
        ratings.copyInto(partial);
    }

    /** Compresses one file after the other, and returns the size of all files. */
    private long compress(final Path partial, final List<BackupFile> files) throws IOException
    {
        long bytes = 0;
        progress.accept("compressing the copy");
        for (final BackupFile file : files)
        {
            if (file.isCompressible())
            {
                BlockGzip.compress(partial.resolve(file.name()));
            }
            bytes += Files.size(BlockGzip.stored(partial.resolve(file.name())));
        }
        return bytes;
    }

    private static List<BackupFile> hash(final Path partial) throws IOException
    {
        final List<BackupFile> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(partial))
        {
            for (final Path file : paths.filter(Files::isRegularFile).sorted().toList())
            {
                files.add(BackupFile.of(partial, file));
            }
        }
        return files;
    }
}
