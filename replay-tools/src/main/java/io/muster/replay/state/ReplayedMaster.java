package io.muster.replay.state;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.ReplicaFiles;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Replays the log of a replica with the engine of the master, and stops at any position, forwards or backwards. It
 * reaches the state that the replica had there, since the same engine gets the same input.
 */
public final class ReplayedMaster implements AutoCloseable
{
    /** Explains the digests in a log of release 022749e. */
    public static final String SCHEMA_1_NOTE = "the log has schema 1 (release 0.1): users, instances and seats " +
        "are as that release had them; its digests are not compared, and those shown here differ from them";

    private static final long PROGRESS_ENTRIES = 1 << 12;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplicaFiles files;
    private final UnaryOperator<EngineSettings> override;
    private final LogReader reader;
    private final Checkpoints checkpoints = new Checkpoints();
    private final List<SnapshotPair> snapshots;
    private final List<String> warnings = new ArrayList<>();
    private boolean hasCheckpoints;
    private boolean hasMetSchema1;
    private LongConsumer onProgress = (position) -> {};
    private Engine engine;
    private long position;
    private ApplyResult outcome;
    private long entries;
    private long commandsBefore;

    /**
     * Starts at the first available position: the start of the log, or the oldest snapshot if that was purged.
     *
     * @param override replaces settings of the engine that the log contains.
     * @throws CodedException NOT_IN_LOG, SNAPSHOT_UNUSABLE.
     */
    public ReplayedMaster(final ReplicaFiles files, final UnaryOperator<EngineSettings> override)
    {
        this.files = files;
        this.override = override;
        reader = new LogReader(files);
        snapshots = new ArrayList<>(files.snapshots());
        restart(firstPosition());
    }

    /** Reads a damaged log up to the damage, instead of refusing it. */
    public ReplayedMaster salvage()
    {
        reader.salvage();
        return this;
    }

    /** Saves checkpoints of the engine in temporary files during long replays, to seek backwards faster. */
    public ReplayedMaster withCheckpoints()
    {
        hasCheckpoints = true;
        return this;
    }

    /** Sets a listener for the position that a long replay has reached. */
    public ReplayedMaster onProgress(final LongConsumer listener)
    {
        onProgress = listener;
        return this;
    }

    /** Returns the first available position. */
    public long firstPosition()
    {
        final long start = files.log().startPosition();
        if (start == 0)
        {
            return 0;
        }
        return snapshots.stream().mapToLong(SnapshotPair::position).filter((it) -> it >= start).min().orElseThrow(
            () -> ErrorCode.SNAPSHOT_UNUSABLE.exception("the log begins at " + start + ", and there is no usable " +
                "snapshot from there on" + (warnings.isEmpty() ? "" : ": " + String.join("; ", warnings))));
    }

    /** Returns the last available position. */
    public long lastPosition()
    {
        return files.log().stopPosition();
    }

    /** Applies the next entry. @return false at the end of the log. */
    public boolean step()
    {
        return stepUpTo(Long.MAX_VALUE);
    }

    /** Applies the next entry if it ends at or before a position. @return false if it does not, or at the end. */
    public boolean stepUpTo(final long target)
    {
        if (!reader.next())
        {
            return false;
        }
        if (reader.entry().position() > target)
        {
            reader.seekEnd(position);
            return false;
        }
        apply(reader.entry());
        return true;
    }

    private void apply(final LogEntry entry)
    {
        outcome = null;
        if (entry.kind() == LogEntryKind.BATCH)
        {
            checkVersion(entry);
            outcome = engine.apply(
                entry.timestampMs(), entry.position(), entry.buffer(), entry.offset(), entry.length());
        }
        else if (entry.kind() == LogEntryKind.TICK)
        {
            engine.tick(entry.timestampMs(), entry.position());
        }
        else if (entry.kind() == LogEntryKind.TERM)
        {
            engine.onLeader(entry.timestampMs(), entry.position(), entry.leaderId());
        }
        position = entry.position();
        hasMetSchema1 |= engine.schema1().isActive();
        if (++entries % PROGRESS_ENTRIES == 0)
        {
            onProgress.accept(position);
            if (hasCheckpoints)
            {
                checkpoints.saveIfDue(engine, position, lastPosition() - firstPosition());
            }
        }
    }

    /** Refuses an entry of a later build, which may apply it differently. */
    private void checkVersion(final LogEntry entry)
    {
        if (entry.length() < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return;
        }
        header.wrap(entry.buffer(), entry.offset());
        if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID &&
            header.version() > MessageHeaderDecoder.SCHEMA_VERSION)
        {
            reader.seekEnd(position);
            throw ErrorCode.SCHEMA_TOO_NEW.exception("after position " + position + " the log has schema version " +
                header.version() + ", and this build supports " + MessageHeaderDecoder.SCHEMA_VERSION +
                "; use the build that wrote it, or a later one");
        }
    }

    /**
     * Moves to a position: applies all entries up to it, and none after it.
     *
     * @throws CodedException NOT_IN_LOG.
     */
    public void seek(final long target)
    {
        checkRange(target);
        final long nearest = nearest(target);
        if (target < position || nearest > position)
        {
            restart(nearest);
            // If the first snapshot cannot be restored, the first available position has changed.
            checkRange(target);
        }
        boolean hasNext = true;
        while (hasNext && position < target)
        {
            hasNext = stepUpTo(target);
        }
    }

    private void checkRange(final long target)
    {
        if (target < firstPosition() || target > lastPosition())
        {
            throw ErrorCode.NOT_IN_LOG.exception("position " + target + " is not available: the log has positions " +
                firstPosition() + " to " + lastPosition());
        }
    }

    private long nearest(final long target)
    {
        final long snapshot =
            snapshots.stream().mapToLong(SnapshotPair::position).filter((it) -> it <= target).max().orElse(0);
        return Math.max(firstPosition(), Math.max(snapshot, checkpoints.nearest(target)));
    }

    private void restart(final long start)
    {
        commandsBefore += engine == null ? 0 : engine.commandsApplied();
        engine = newEngine();
        final Optional<SnapshotPair> snapshot = snapshots.stream().filter((it) -> it.position() == start).findFirst();
        if (snapshot.isPresent())
        {
            if (!restore(snapshot.get()))
            {
                restart(nearest(start));
                return;
            }
        }
        else if (start > 0)
        {
            checkpoints.restore(start, engine);
        }
        position = start;
        hasMetSchema1 |= engine.schema1().isActive();
        outcome = null;
        reader.seekEnd(start);
    }

    /** Restores a snapshot. @return false if it is damaged; it is then ignored from now on. */
    private boolean restore(final SnapshotPair snapshot)
    {
        try
        {
            files.restore(snapshot, engine);
            return true;
        }
        catch (final CorruptionException | SnapshotException ex)
        {
            snapshots.remove(snapshot);
            warnings.add("the snapshot at position " + snapshot.position() + " cannot be restored: " + ex.getMessage());
            return false;
        }
    }

    /** True if a state of this replay was one of schema 1. Then the user must see {@link #SCHEMA_1_NOTE}. */
    public boolean hasMetSchema1()
    {
        return hasMetSchema1;
    }

    /** Returns a warning for each snapshot that could not be restored. */
    public List<String> warnings()
    {
        return warnings;
    }

    /** Returns the engine with the state at {@link #position}. {@link #seek} may replace the engine. */
    public Engine engine()
    {
        return engine;
    }

    /** Returns the position up to which all entries are applied. */
    public long position()
    {
        return position;
    }

    /** Returns the entry that {@link #step} has applied last. */
    public LogEntry entry()
    {
        return reader.entry();
    }

    /** Returns the result of the last entry if that was a batch, or null. */
    public ApplyResult outcome()
    {
        return outcome;
    }

    /** Returns the number of commands applied, including those applied again after a seek. */
    public long commandsApplied()
    {
        return commandsBefore + engine.commandsApplied();
    }

    /** Returns the damage that ended the log early, or null. */
    public String corruption()
    {
        return reader.corruption();
    }

    /** Describes the incomplete write at the end of a killed replica's log, once the replay has reached it; or null. */
    public String tornWrite()
    {
        return reader.tornWrite();
    }

    public ReplicaFiles files()
    {
        return files;
    }

    /** Returns the records at the current position. */
    public Records records()
    {
        return records(engine(), position());
    }

    /** Returns the records of an engine that is at a position. */
    public static Records records(final Engine engine, final long position)
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        return new Records((query) -> Arrays.copyOf(result.byteArray(),
            engine.query(new UnsafeBuffer(query), 0, query.length, position, result)));
    }

    /** Returns an empty engine, to restore a snapshot or a copy of this one. */
    public Engine newEngine()
    {
        final Engine newEngine = new Engine(EngineSettingsParser.initialOf(files.dir()));
        newEngine.override(override);
        return newEngine;
    }

    @Override
    public void close()
    {
        checkpoints.close();
    }
}
