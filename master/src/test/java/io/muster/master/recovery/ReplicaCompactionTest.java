package io.muster.master.recovery;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.CatalogView;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import io.aeron.cluster.RecordingLog;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.ValidSnapshots;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests with the files of a year, in which a snapshot was taken every ten minutes, and a term had ten snapshots. */
class ReplicaCompactionTest
{
    private static final int SNAPSHOTS = 365 * 24 * 6;
    private static final int PER_TERM = 10;
    private static final long STEP = 1_024;
    private static final long LOG = 0;
    private static final int CATALOG_ENTRY_BYTES = 256;

    @TempDir
    private Path dir;

    private ReplicaCompaction compaction()
    {
        return new ReplicaCompaction(dir.toFile(), dir.toFile());
    }

    /** Snapshot n is at position n * STEP, and has the recordings 2n - 1 and 2n. */
    private void writeRecordingLog()
    {
        try (RecordingLog log = new RecordingLog(dir.toFile(), true))
        {
            for (long n = 1; n <= SNAPSHOTS; n++)
            {
                final long term = (n - 1) / PER_TERM;
                if (log.isUnknown(term))
                {
                    log.appendTerm(LOG, term, term * PER_TERM * STEP, n);
                }
                log.appendSnapshot(2 * n - 1, term, term * PER_TERM * STEP, n * STEP, n, 0);
                log.appendSnapshot(2 * n, term, term * PER_TERM * STEP, n * STEP, n, -1);
            }
        }
    }

    private static RecordingLayout recording(final long id, final long startPosition)
    {
        return new RecordingLayout(id, startPosition, startPosition + STEP, 0, 1 << 16, 1 << 16, 0, 0);
    }

    @Test
    void shouldKeepOnlyTheStoredSnapshotsAndTheLatestTermsOfAYear() throws IOException
    {
        writeRecordingLog();
        assertEquals(7_064_064, Files.size(dir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME)));
        Files.writeString(dir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME + ".partial"), "left by a crash");
        final ValidSnapshots before = ValidSnapshots.of(dir.toFile());
        final Map<Long, RecordingLayout> recordings = new HashMap<>();
        compaction().compactRecordingLog(recordings);
        assertEquals(SNAPSHOTS, ValidSnapshots.of(dir.toFile()).snapshots().size(), "an empty archive proves nothing");

        recordings.put(LOG, recording(LOG, (SNAPSHOTS - 1) * STEP));
        LongStream.rangeClosed(2 * SNAPSHOTS - 3, 2 * SNAPSHOTS).forEach((id) -> recordings.put(id, recording(id, 0)));
        compaction().compactRecordingLog(recordings);

        assertEquals(new ValidSnapshots(LOG, before.snapshots().subList(0, 2)), ValidSnapshots.of(dir.toFile()));
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            assertEquals(4 + 1 + ReplicaCompaction.OLD_TERMS_MAX, log.entries().size());
            assertEquals(SNAPSHOTS / PER_TERM - 1, log.findLastTerm().leadershipTermId);
        }
    }

    @Test
    void shouldReadEachEntryOfAYearOnce()
    {
        writeRecordingLog();
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            final AtomicLong steps = new AtomicLong();
            final ValidSnapshots snapshots = ValidSnapshots.of(
                () -> log.entries().stream().peek((entry) -> steps.incrementAndGet()).iterator(), LOG);

            assertEquals(SNAPSHOTS, snapshots.snapshots().size());
            assertEquals(2 * SNAPSHOTS + SNAPSHOTS / PER_TERM, steps.get());
        }
    }

    @Test
    void shouldRemoveThePurgedRecordingsOfAYearFromTheCatalog() throws IOException
    {
        final long last = 2 * SNAPSHOTS;
        final List<Long> stored = List.of(LOG, last - 1, last);
        writeCatalog(last + 1, stored);
        final Path interrupted = Files.createDirectory(dir.resolve("compacted"));
        Files.writeString(interrupted.resolve(RecordingLayout.CATALOG), "left by a crash");
        Files.writeString(interrupted.resolve(RecordingLayout.CATALOG + ".compact"), "left by a crash");

        compaction().compactCatalog();

        final List<Long> listed = new ArrayList<>();
        CatalogView.listRecordings(dir.toFile(), RecordingLayout.listener((it) -> listed.add(it.recordingId())));
        assertEquals(stored, listed);
        assertArrayEquals(new String[]{RecordingLayout.CATALOG}, dir.toFile().list());
        final UnsafeBuffer catalog = new UnsafeBuffer(Files.readAllBytes(dir.resolve(RecordingLayout.CATALOG)));
        assertEquals(CatalogHeaderEncoder.BLOCK_LENGTH + 3 * CATALOG_ENTRY_BYTES, catalog.capacity());
        assertEquals(last + 1, catalog.getLong(CatalogHeaderEncoder.nextRecordingIdEncodingOffset()));
    }

    private void writeCatalog(final long recordings, final List<Long> stored) throws IOException
    {
        final int headerBytes = RecordingDescriptorHeaderEncoder.BLOCK_LENGTH;
        final UnsafeBuffer catalog = new UnsafeBuffer(new byte[(int)(recordings + 1) * CATALOG_ENTRY_BYTES]);
        new CatalogHeaderEncoder().wrap(catalog, 0).version(ArchiveMarkFile.SEMANTIC_VERSION)
            .length(CatalogHeaderEncoder.BLOCK_LENGTH).nextRecordingId(recordings).alignment(64);
        for (long id = 0; id < recordings; id++)
        {
            final int offset = CatalogHeaderEncoder.BLOCK_LENGTH + (int)id * CATALOG_ENTRY_BYTES;
            new RecordingDescriptorHeaderEncoder().wrap(catalog, offset).length(CATALOG_ENTRY_BYTES - headerBytes)
                .state(stored.contains(id) ? RecordingState.VALID : RecordingState.DELETED);
            new RecordingDescriptorEncoder().wrap(catalog, offset + headerBytes).recordingId(id);
        }
        Files.write(dir.resolve(RecordingLayout.CATALOG), catalog.byteArray());
    }

    @Test
    void shouldKeepTheNewestErrorLogsOfAYearOfDailyStarts() throws IOException
    {
        Files.createFile(dir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        for (int day = 0; day < 365; day++)
        {
            Files.setLastModifiedTime(
                Files.createFile(dir.resolve(day + "-error.log")), FileTime.from(day, TimeUnit.DAYS));
        }

        compaction().deleteOldErrorLogs();

        assertEquals(1 + ReplicaCompaction.ERROR_LOGS_MAX, dir.toFile().list().length);
        assertTrue(Files.exists(dir.resolve("355-error.log")) && Files.exists(dir.resolve("364-error.log")));
    }
}
