package io.muster.failover.simulation.log;

import io.muster.master.engine.Engine;
import io.muster.master.engine.snapshot.SnapshotWriter;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of a member, with the records of the real writer for the real reader. It is written one record at a time,
 * while the engine applies further entries.
 */
public final class SimulatedSnapshot
{
    private final LogEntry entry;
    private final long digest;
    private final boolean isSuspect;
    private final boolean isOlderBuild;
    private final SnapshotWriter writer;
    private List<byte[]> records = new ArrayList<>();

    /** Begins a snapshot of an engine after an entry. */
    SimulatedSnapshot(final Engine engine, final LogEntry entry, final boolean isSuspect, final boolean isOlderBuild)
    {
        this.entry = entry;
        this.isSuspect = isSuspect;
        this.isOlderBuild = isOlderBuild;
        digest = engine.digest();
        writer = engine.beginSnapshot((buffer, offset, length) ->
        {
            final byte[] record = new byte[length];
            buffer.getBytes(offset, record);
            records.add(record);
        });
    }

    /** Writes the next record. @return false after the last one; only then can it be restored. */
    boolean writeNext()
    {
        final boolean isUnfinished = writer.writeNext();
        if (!isUnfinished && isOlderBuild)
        {
            records = new OlderSnapshotFormat().rewritten(records);
        }
        return isUnfinished;
    }

    /** Restores it in a new engine. */
    public void restoreTo(final Engine engine)
    {
        for (final byte[] record : records)
        {
            engine.restore(new UnsafeBuffer(record), 0, record.length);
        }
        engine.finishRestore();
    }

    /** The entry after which it was taken. */
    public LogEntry entry()
    {
        return entry;
    }

    /** Digest of the engine that wrote it. */
    public long digest()
    {
        return digest;
    }

    /** True if the state was suspect when the snapshot was written; the replica's present state may be right. */
    boolean isSuspect()
    {
        return isSuspect;
    }
}
