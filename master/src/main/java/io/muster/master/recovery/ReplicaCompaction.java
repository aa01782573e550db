package io.muster.master.recovery;

import io.aeron.archive.ArchiveTool;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.ValidSnapshots;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Removes what Aeron only ever appends: the entries of purged snapshots in its recording log and its catalog, old
 * terms, and saved error logs. Aeron keeps the first two files open, so a replica compacts them when it starts. Each
 * is replaced by a rename, and has the same format afterwards.
 */
public final class ReplicaCompaction
{
    /** Terms before the start of the log that are kept. A follower with an unacknowledged tail may ask for one. */
    static final int OLD_TERMS_MAX = 1_000;
    /** Error logs that are kept in each directory. Aeron saves one at a start, if the previous process had errors. */
    static final int ERROR_LOGS_MAX = 10;
    /** The size of a new catalog, which holds about 2,000 snapshots. */
    static final long CATALOG_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 64;

    private final File clusterDir;
    private final File archiveDir;

    public ReplicaCompaction(final File clusterDir, final File archiveDir)
    {
        this.clusterDir = clusterDir;
        this.archiveDir = archiveDir;
    }

    /** Deletes all but the newest error logs. */
    public void deleteOldErrorLogs()
    {
        for (final File dir : List.of(clusterDir, archiveDir))
        {
            final File[] logs = dir.listFiles((parent, name) -> name.endsWith("-error.log"));
            Stream.of(logs == null ? new File[0] : logs).sorted(Comparator.comparingLong(File::lastModified).reversed())
                .skip(ERROR_LOGS_MAX).forEach((log) -> IoUtil.delete(log, true));
        }
    }

    /**
     * Removes purged recordings from a catalog that has grown. No archive may run. Aeron's tool deletes the old file
     * before it renames the new one, and syncs neither, so it works on a copy.
     *
     * @throws CodedException DIRECTORY_UNWRITABLE.
     */
    public void compactCatalog()
    {
        final Path catalog = archiveDir.toPath().resolve(RecordingLayout.CATALOG);
        final Path copy = archiveDir.toPath().resolve("compacted").resolve(RecordingLayout.CATALOG);
        final File copyDir = copy.getParent().toFile();
        try
        {
            IoUtil.delete(copyDir, true);
            if (catalog.toFile().length() > CATALOG_BYTES)
            {
                DurableFiles.createDirectories(copy.getParent());
                DurableFiles.copy(catalog, copy);
                ArchiveTool.compact(new PrintStream(OutputStream.nullOutputStream()), copyDir);
                DurableFiles.sync(copy);
                DurableFiles.rename(copy, catalog);
                IoUtil.delete(copyDir, true);
            }
        }
        catch (final IOException ex)
        {
            throw unwritable(catalog, ex);
        }
    }

    /**
     * Removes the snapshots before the oldest one that the archive has, and old terms. No consensus module may run.
     *
     * @param recordings of the archive, by their ids.
     * @throws CodedException DIRECTORY_UNWRITABLE.
     */
    public void compactRecordingLog(final Map<Long, RecordingLayout> recordings)
    {
        final Path file = clusterDir.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        if (!Files.exists(file))
        {
            return;
        }
        try (RecordingLog log = new RecordingLog(clusterDir, false))
        {
            final List<Entry> kept = neededEntries(log, recordings);
            if (kept.size() < log.entries().size())
            {
                final byte[] old = Files.readAllBytes(file);
                DurableFiles.write(file, (out) ->
                {
                    for (final Entry entry : kept)
                    {
                        out.write(old, entry.entryIndex * ENTRY_BYTES, ENTRY_BYTES);
                    }
                });
            }
        }
        catch (final IOException ex)
        {
            throw unwritable(file, ex);
        }
    }

    private static List<Entry> neededEntries(final RecordingLog log, final Map<Long, RecordingLayout> recordings)
    {
        final RecordingLayout recorded = recordings.get(log.findLastTermRecordingId());
        final long oldestSnapshot = ValidSnapshots.of(log.entries(), log.findLastTermRecordingId()).snapshots().stream()
            .filter((snapshot) -> recordings.containsKey(snapshot.service().recordingId()))
            .mapToLong(SnapshotPair::position).min().orElse(0);
        final long logStart = recorded == null ? 0 : Math.min(recorded.startPosition(), oldestSnapshot);
        final long firstTermId = LeadershipTerm.listedIn(log).stream().filter((term) -> term.begin() < logStart)
            .mapToLong(LeadershipTerm::termId).max().orElse(0) - OLD_TERMS_MAX;
        return log.entries().stream().filter((entry) -> entry.type == RecordingLog.ENTRY_TYPE_TERM ?
            entry.leadershipTermId >= firstTermId : entry.logPosition >= oldestSnapshot).toList();
    }

    private static CodedException unwritable(final Path file, final IOException cause)
    {
        return ErrorCode.DIRECTORY_UNWRITABLE.exception("cannot compact " + file + ": " + cause, cause);
    }
}
