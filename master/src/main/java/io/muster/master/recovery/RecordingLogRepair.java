package io.muster.master.recovery;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.aeron.cluster.RecordingLog.Snapshot;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Compares the terms in Aeron's recording log with those in the log, and rebuilds the recording log if they differ.
 * <p>
 * A replica wins elections by the last term in its recording log and the length of its log. Both files are written at
 * different times, so after a power failure the recording log may lack terms, or end one too early. Aeron then begins
 * the next term at a wrong position (decision 0009).
 */
final class RecordingLogRepair
{
    private static final int SYNC_LEVEL = 2;
    private static final String REBUILT = "rebuilt";

    private final File clusterDir;
    private final LogVerifier verifier;
    private final Consumer<String> warnings;

    /** @param warnings receives an error code and a sentence if the recording log is rebuilt. */
    RecordingLogRepair(final File clusterDir, final LogVerifier verifier, final Consumer<String> warnings)
    {
        this.clusterDir = clusterDir;
        this.verifier = verifier;
        this.warnings = warnings;
    }

    /**
     * Verifies the log since a snapshot, and repairs the recording log.
     *
     * @param log      that the recording log names, or the last one in the archive if it names none.
     * @param snapshot from which the engine was restored; null: none, and the log begins at 0.
     * @throws CorruptionException if the log is corrupt, or shorter than it once was.
     */
    void repair(final RecordingLog recordingLog, final RecordingLayout log, final Snapshot snapshot)
    {
        require(log.streamId() == RecordingLayout.LOG_STREAM,
            "the recording log names recording " + log.recordingId() + " as the log, but it is another stream");
        require(log.startPosition() <= (snapshot == null ? 0 : snapshot.logPosition()),
            "the log begins at " + log.startPosition() + ", after the restored state");
        final List<LeadershipTerm> listed = LeadershipTerm.listedIn(recordingLog);
        refuseShorterLog(log.stopPosition(), listed, snapshot);
        final List<LeadershipTerm> recorded =
            verifier.termsAfter(snapshot == null ? 0 : snapshot.logPosition(), log);
        final List<LeadershipTerm> terms = merge(listed, recorded, snapshot, log.stopPosition());
        final String difference = firstDifference(listed, terms);
        if (difference != null)
        {
            replace(recordingLog, log.recordingId(), terms);
            warnings.accept(ErrorCode.TERMS_REBUILT.code() + " the recording log " + difference +
                "; its terms were rebuilt from the log, which is complete");
        }
    }

    /** A term begins where the log ended at that time, after a sync. So a shorter log has lost synced entries. */
    private static void refuseShorterLog(final long end, final List<LeadershipTerm> listed, final Snapshot snapshot)
    {
        require(snapshot == null || snapshot.logPosition() <= end,
            "the log ends at " + end + ", before the snapshot" + (snapshot == null ? "" : " at " +
            snapshot.logPosition()));
        listed.forEach((term) -> require(term.begin() <= end,
            "the log ends at " + end + ", but the recording log has " + term));
    }

    /** Returns the terms before the snapshot as they were listed, and all others as they are in the log. */
    private static List<LeadershipTerm> merge(
        final List<LeadershipTerm> listed, final List<LeadershipTerm> recorded, final Snapshot snapshot, final long end)
    {
        final List<LeadershipTerm> terms = new ArrayList<>();
        if (snapshot != null)
        {
            listed.stream()
                .filter((term) -> term.termId() < snapshot.leadershipTermId() && term.termId() > lastId(terms))
                .forEach(terms::add);
            terms.add(new LeadershipTerm(snapshot.leadershipTermId(), snapshot.termBaseLogPosition(),
                AeronArchive.NULL_POSITION, snapshot.timestamp()));
        }
        for (final LeadershipTerm term : recorded)
        {
            require(term.termId() > lastId(terms), "the log has " + term + " after term " + lastId(terms));
            // An election that fails uses up a term, and Aeron lists it as an empty one.
            for (long id = lastId(terms) + 1; id <= term.termId(); id++)
            {
                append(terms, new LeadershipTerm(id, term.begin(), term.end(), term.timestamp()));
            }
        }
        // A leader lists its term before it writes the first entry, so terms without entries may follow.
        listed.stream()
            .filter((term) -> term.termId() == lastId(terms) + 1 && term.begin() == end)
            .forEach((term) -> append(terms, term));
        closeLast(terms, listed, end);
        return terms;
    }

    private static long lastId(final List<LeadershipTerm> terms)
    {
        return terms.isEmpty() ? -1 : terms.get(terms.size() - 1).termId();
    }

    private static void append(final List<LeadershipTerm> terms, final LeadershipTerm next)
    {
        if (!terms.isEmpty())
        {
            terms.set(terms.size() - 1, terms.get(terms.size() - 1).endingAt(next.begin()));
        }
        terms.add(next);
    }

    /** The last term stays open, unless it was closed at the end of the log. */
    private static void closeLast(final List<LeadershipTerm> terms, final List<LeadershipTerm> listed, final long end)
    {
        if (!terms.isEmpty())
        {
            final LeadershipTerm last = terms.get(terms.size() - 1);
            final boolean isClosed = listed.stream().anyMatch(last.endingAt(end)::isSameAs);
            terms.set(terms.size() - 1, last.endingAt(isClosed ? end : AeronArchive.NULL_POSITION));
        }
    }

    /** Describes the first difference, or returns null if there is none. */
    private static String firstDifference(final List<LeadershipTerm> listed, final List<LeadershipTerm> terms)
    {
        for (int i = 0; i < Math.max(listed.size(), terms.size()); i++)
        {
            if (i >= listed.size())
            {
                return "lacks " + terms.get(i);
            }
            if (i >= terms.size())
            {
                return "has " + listed.get(i) + ", which the log lacks";
            }
            if (!listed.get(i).isSameAs(terms.get(i)))
            {
                return "has " + listed.get(i) + " to " + listed.get(i).end() + ", and the log has " + terms.get(i) +
                    " to " + terms.get(i).end();
            }
        }
        return null;
    }

    /** Writes a new file and renames it, so that a crash leaves either the old or the new one. */
    private void replace(final RecordingLog old, final long recordingId, final List<LeadershipTerm> terms)
    {
        final File dir = new File(clusterDir, REBUILT);
        final Path file = clusterDir.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        try
        {
            IoUtil.delete(dir, true);
            Files.createDirectory(dir.toPath());
            try (RecordingLog rebuilt = new RecordingLog(dir, true))
            {
                write(rebuilt, recordingId, terms, old.entries());
                rebuilt.force(SYNC_LEVEL);
            }
            DurableFiles.rename(dir.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME), file);
            Files.delete(dir.toPath());
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.DIRECTORY_UNWRITABLE, "cannot write " + file + ": " + ex, ex);
        }
    }

    private static void write(
        final RecordingLog rebuilt, final long recordingId, final List<LeadershipTerm> terms, final List<Entry> old)
    {
        terms.forEach((term) -> rebuilt.appendTerm(recordingId, term.termId(), term.begin(), term.timestamp()));
        terms.forEach((term) -> rebuilt.commitLogPosition(term.termId(), term.end()));
        old.stream().filter((it) -> it.isValid && it.type == RecordingLog.ENTRY_TYPE_SNAPSHOT)
            .forEach((it) -> rebuilt.appendSnapshot(it.recordingId, it.leadershipTermId, it.termBaseLogPosition,
                it.logPosition, it.timestamp, it.serviceId));
    }

    private static void require(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new CorruptionException(error);
        }
    }
}
