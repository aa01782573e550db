package io.muster.master.recovery;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Snapshot;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Tests with a log in which terms 0, 3, 4 and 6 have one entry of 96 bytes each, and recording logs as a power failure
 * can leave them.
 */
class RecordingLogRepairTest
{
    private static final int LOG_STREAM = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;
    private static final int FILE_BYTES = 2_048;
    private static final int RECORDING = 3;
    private static final long[] TERMS = new long[]{ 0, 3, 4, 6 };
    private static final long END = TermEvents.ENTRY_BYTES * TERMS.length;
    /** The terms of the log with the positions at which they begin; failed elections are empty terms. */
    private static final List<String> WHOLE = List.of("0@0", "1@96", "2@96", "3@96", "4@192", "5@288", "6@288");

    private final Checksum checksum = Checksums.crc32c();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path dir;

    /** The archive recorded terms that Aeron had not yet noted, and a truncation had closed term 0 at 96. */
    @Test
    void shouldAddTermsThatTheRecordingLogLacks()
    {
        write((log) ->
        {
            log.appendTerm(RECORDING, 0, 0, 1);
            log.commitLogPosition(0, 96);
        });

        assertEquals(WHOLE, repair(null));
        assertTrue(warnings.get(0).startsWith("M0144 "), warnings.toString());
    }

    /** Aeron began term 6 where term 0 was closed, and not at the end of the log. */
    @Test
    void shouldCorrectATermThatBeginsTooEarly()
    {
        write((log) ->
        {
            for (int term = 0; term <= 6; term++)
            {
                log.appendTerm(RECORDING, term, term == 0 ? 0 : 96, 1);
            }
        });

        assertEquals(WHOLE, repair(null));
        assertEquals(1, warnings.size());
    }

    /** The truncation of an unacknowledged tail was not synced, so the tail is back and belongs to an earlier term. */
    @Test
    void shouldDropAnEmptyTermThatBeginsBeforeTheEnd()
    {
        writeWhole((log) -> log.appendTerm(RECORDING, 7, 352, 1));

        assertEquals(WHOLE, repair(null));
        assertEquals(1, warnings.size());
    }

    @Test
    void shouldKeepAnEmptyTermAtTheEnd()
    {
        writeWhole((log) -> log.appendTerm(RECORDING, 7, END, 1));

        final List<String> kept = new ArrayList<>(WHOLE);
        kept.add("7@" + END);
        assertEquals(kept, repair(null));
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldNotChangeARecordingLogThatAgrees()
    {
        writeWhole((log) -> log.commitLogPosition(6, END));

        assertEquals(WHOLE, repair(null));
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldReopenATermThatWasClosedTooEarly()
    {
        writeWhole((log) -> log.commitLogPosition(6, 352));

        assertEquals(WHOLE, repair(null));
        assertEquals(1, warnings.size());
        assertEquals(-1, read().get(6).end());
    }

    /** With a term that is too high, this replica would win elections against longer logs. */
    @Test
    void shouldDropATermThatTheLogLacks()
    {
        writeWhole((log) -> log.appendTerm(RECORDING, 8, 0, 0));

        assertEquals(WHOLE, repair(null));
        assertEquals(1, warnings.size());
    }

    @Test
    void shouldKeepTheSnapshotsAndTheTermsBeforeThem()
    {
        final Snapshot snapshot = new Snapshot(12, 4, 192, 288, 1, -1);
        write((log) ->
        {
            log.appendTerm(RECORDING, 3, 96, 1);
            log.appendTerm(RECORDING, 4, 192, 1);
            log.commitLogPosition(4, 288);
            log.appendSnapshot(11, 4, 192, 288, 1, 0);
            log.appendSnapshot(12, 4, 192, 288, 1, -1);
        });

        assertEquals(List.of("3@96", "4@192", "5@288", "6@288"), repair(snapshot));
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            assertEquals(12, log.getLatestSnapshot(-1).recordingId);
            assertEquals(11, log.getLatestSnapshot(0).recordingId);
            assertEquals(RECORDING, log.findLastTermRecordingId());
        }
    }

    /** A term begins at the end of a synced log. If the log is shorter, acknowledged entries may be lost. */
    @Test
    void shouldRefuseALogThatIsShorterThanItWas()
    {
        writeWhole((log) -> log.appendTerm(RECORDING, 7, END + 32, 1));
        assertThrows(CorruptionException.class, () -> repair(null));

        final Snapshot later = new Snapshot(12, 6, 288, END + 32, 1, -1);
        assertThrows(CorruptionException.class, () -> repair(later));
    }

    private void writeWhole(final RecordingLogChange change)
    {
        write((log) ->
        {
            for (final String term : WHOLE)
            {
                final String[] parts = term.split("@");
                log.appendTerm(RECORDING, Long.parseLong(parts[0]), Long.parseLong(parts[1]), 1);
            }
            change.apply(log);
        });
    }

    private void write(final RecordingLogChange change)
    {
        try (RecordingLog log = new RecordingLog(dir.toFile(), true))
        {
            change.apply(log);
        }
    }

    /** Repairs the recording log, and returns its terms as a new reader sees them. */
    private List<String> repair(final Snapshot snapshot)
    {
        final RecordingFile file = new RecordingFile(checksum, LOG_STREAM);
        for (final long term : TERMS)
        {
            file.add(TermEvents.event(term, file.length()));
        }
        assertEquals(END, file.length());
        file.writeTo(dir, FILE_BYTES);
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            new RecordingLogRepair(dir.toFile(), new LogVerifier(dir.toFile(), checksum), warnings::add)
                .repair(log, file.extent(), snapshot);
        }
        return read().stream().map((term) -> term.termId() + "@" + term.begin()).toList();
    }

    private List<LeadershipTerm> read()
    {
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            return LeadershipTerm.listedIn(log);
        }
    }

    /** Writes to a recording log. */
    @FunctionalInterface
    private interface RecordingLogChange
    {
        void apply(RecordingLog log);
    }
}
