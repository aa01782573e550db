package io.muster.game.spool;

import io.muster.node.error.ErrorCode;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

import static io.muster.game.spool.SpoolFormat.ENTRY_BYTES;
import static io.muster.game.spool.SpoolFormat.HEADER_BYTES;

/**
 * An append-only log of entries that can be removed in any order.
 * <p>
 * Records stay in memory until they are synced. After a failure they are all written again at the same offset, because
 * a failed sync may have discarded pages that were written before. So a full disk loses nothing.
 * <p>
 * Only the oldest segment is ever deleted, so the record that removes an entry outlives the entry. When most bytes are
 * dead, the live entries of the oldest segment are copied to the end. A parked write therefore pins no space.
 */
public final class Spool
{
    private static final int UNSYNCED_BYTES_KEPT = 1 << 20;

    private final SpoolDisk disk;
    private final int segmentBytes;
    private final TreeMap<Long, Segment> segments = new TreeMap<>();
    private ExpandableArrayBuffer unsynced = new ExpandableArrayBuffer();
    private int unsyncedBytes;
    private int writtenBytes;
    private long syncedPosition;
    private long liveBytes;
    private boolean isDirty;
    /** False until the last segment has its file. */
    private boolean isLastCreated = true;

    private static final class Segment
    {
        /** The entries that were placed here, including those that have since been removed. */
        final List<SpoolEntry> entries = new ArrayList<>();
        int liveEntries;
        /** The segment is needed until the log is synced up to this position, which follows the copies. */
        long neededUntil;

        /** True if entries that are not deferred were copied to the end. */
        boolean hasCopiedWrites;
    }

    /**
     * Opens or creates a spool.
     *
     * @param segmentBytes the size from which a new segment is begun.
     * @param recovered    receives the entries of an earlier process, oldest first.
     * @throws io.muster.node.error.CodedException if the spool is damaged, too new or in use.
     */
    public Spool(final SpoolDisk disk, final int segmentBytes, final List<SpoolEntry> recovered) throws IOException
    {
        this.disk = disk;
        this.segmentBytes = segmentBytes;
        final long[] bases = disk.open();
        final SpoolRecovery recovery = new SpoolRecovery(disk, bases);
        syncedPosition = recovery.end;
        Arrays.stream(bases).forEach((base) -> segments.put(base, new Segment()));
        if (segments.isEmpty())
        {
            segments.put(0L, new Segment());
            createLast();
        }
        for (final SpoolEntry entry : recovery.entries.values())
        {
            place(entry, entry.position);
            liveBytes += entry.length;
            recovered.add(entry);
        }
    }

    /** Adds an entry in memory. It survives a kill after {@link #write}, and a loss of power after {@link #sync}. */
    public SpoolEntry append(
        final long owner, final long storeId, final long timeMs, final boolean isDeferred, final byte[] message)
    {
        final SpoolEntry entry =
            new SpoolEntry(end(), ENTRY_BYTES + message.length, isDeferred, owner, storeId, timeMs);
        place(entry, end());
        liveBytes += entry.length;
        add(SpoolFormat.record(entry, message));
        return entry;
    }

    /** Removes an entry. After a crash before the next sync, the entry may return. */
    public void remove(final SpoolEntry entry)
    {
        final Segment segment = segments.floorEntry(entry.position).getValue();
        segment.liveEntries--;
        // The write that replaces a deferred one may not be synced yet.
        segment.neededUntil = entry.isDeferred() ? end() : segment.neededUntil;
        entry.position = SpoolEntry.REMOVED;
        liveBytes -= entry.length;
        add(SpoolFormat.record(SpoolFormat.REMOVED, entry.id));
    }

    /** True if an entry survives a loss of power. */
    public boolean isSynced(final SpoolEntry entry)
    {
        return entry.id < syncedPosition;
    }

    /** True if an entry survives the end of the process. */
    public boolean isWritten(final SpoolEntry entry)
    {
        return entry.id < syncedPosition + writtenBytes;
    }

    /** True if entries were added or removed since the last sync. */
    public boolean isDirty()
    {
        return isDirty;
    }

    /**
     * Returns the message of an entry.
     *
     * @throws io.muster.node.error.CodedException SPOOL_DAMAGED if the disk does not return what was written.
     */
    public byte[] read(final SpoolEntry entry)
    {
        return Arrays.copyOfRange(recordOf(entry), ENTRY_BYTES, entry.length);
    }

    /** Passes new records to the operating system. */
    public void write() throws IOException
    {
        final int from = writtenBytes;
        if (from < unsyncedBytes)
        {
            writtenBytes = 0;
            if (!isLastCreated)
            {
                createLast();
            }
            final long base = segments.lastKey();
            disk.write(base, HEADER_BYTES + syncedPosition - base + from,
                ByteBuffer.wrap(unsynced.byteArray(), from, unsyncedBytes - from));
            writtenBytes = unsyncedBytes;
        }
    }

    /** Writes and syncs all records. */
    public void sync() throws IOException
    {
        write();
        writtenBytes = 0;
        disk.sync(segments.lastKey());
        syncedPosition += unsyncedBytes;
        unsyncedBytes = 0;
        unsynced = unsynced.capacity() > UNSYNCED_BYTES_KEPT ? new ExpandableArrayBuffer() : unsynced;
        if (syncedPosition - segments.lastKey() >= segmentBytes)
        {
            segments.put(syncedPosition, new Segment());
            isLastCreated = false;
        }
        add(SpoolFormat.record(SpoolFormat.SYNCED, syncedPosition));
        isDirty = false;
        write();
    }

    /**
     * Deletes the oldest segment, or copies its entries, if either is due.
     *
     * @param isDiskFailing true if the log cannot be synced, so that a copy cannot free a disk that the log has filled.
     *                      Then deferred entries keep no segment: until the next sync they are only in memory.
     * @return true if there was work.
     */
    public boolean reclaim(final boolean isDiskFailing) throws IOException
    {
        final long base = segments.firstKey();
        final Segment oldest = segments.get(base);
        if (segments.size() == 1 || !isLastCreated && segments.size() == 2)
        {
            return false;
        }
        if (isDiskFailing && !oldest.hasCopiedWrites &&
            oldest.entries.stream().allMatch((entry) -> entry.isDeferred() || entry.position == SpoolEntry.REMOVED))
        {
            copyToEnd(oldest);
            oldest.neededUntil = 0;
        }
        if (oldest.liveEntries == 0 && oldest.neededUntil <= syncedPosition)
        {
            disk.delete(base);
            segments.remove(base);
            return true;
        }
        if (oldest.liveEntries > 0 && syncedPosition - base > 2 * (liveBytes + segmentBytes))
        {
            copyToEnd(oldest);
            return true;
        }
        return false;
    }

    private void copyToEnd(final Segment segment)
    {
        for (final SpoolEntry entry : segment.entries)
        {
            if (entry.position != SpoolEntry.REMOVED)
            {
                final byte[] record = recordOf(entry);
                place(entry, end());
                add(record);
                segment.hasCopiedWrites |= !entry.isDeferred();
            }
        }
        segment.entries.clear();
        segment.liveEntries = 0;
        segment.neededUntil = end();
    }

    private byte[] recordOf(final SpoolEntry entry)
    {
        final ByteBuffer record = ByteBuffer.allocate(entry.length);
        if (entry.position >= syncedPosition)
        {
            unsynced.getBytes((int)(entry.position - syncedPosition), record.array());
            return record.array();
        }
        final long base = segments.floorKey(entry.position);
        final long offset = HEADER_BYTES + entry.position - base;
        try
        {
            disk.read(base, offset, record);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.SPOOL_DAMAGED.exception(disk.nameOf(base) + " cannot be read: " + ex, ex);
        }
        if (!SpoolFormat.isRecord(record, 0))
        {
            throw ErrorCode.SPOOL_DAMAGED.exception(disk.nameOf(base) + " has a damaged record at byte " + offset);
        }
        return record.array();
    }

    /** The header is synced first, so a segment with records always has a complete header. */
    private void createLast() throws IOException
    {
        final long base = segments.lastKey();
        disk.create(base);
        disk.write(base, 0, SpoolFormat.header());
        disk.sync(base);
        isLastCreated = true;
    }

    private void place(final SpoolEntry entry, final long position)
    {
        final Segment segment = segments.floorEntry(position).getValue();
        entry.position = position;
        segment.entries.add(entry);
        segment.liveEntries++;
    }

    private void add(final byte[] record)
    {
        unsynced.putBytes(unsyncedBytes, record);
        unsyncedBytes += record.length;
        isDirty = true;
    }

    private long end()
    {
        return syncedPosition + unsyncedBytes;
    }
}
