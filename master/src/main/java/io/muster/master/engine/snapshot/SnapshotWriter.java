package io.muster.master.engine.snapshot;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SnapshotBeginEncoder;
import io.muster.codecs.SnapshotEndEncoder;
import io.muster.codecs.SnapshotSlabEncoder;
import io.muster.codecs.frame.MessageTrimmer;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.Digest;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.UnwrittenRecords;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Writes a snapshot, one record a step: the slabs as they are in memory, then the registrations and events of nodes.
 * Each writer writes one snapshot, of the state at its creation.
 * <p>
 * The state must not change until the snapshot is complete, unless {@link #allowChanges} was called. From then on a
 * change of a table's record first writes that record, if it was not written yet. So the snapshot has the same contents
 * as one written at once, in another order. Its digest detects a change that was missed.
 */
public final class SnapshotWriter
{
    /** Longest record, in bytes. */
    public static final int RECORD_BYTES_MAX = 16 * 1024;

    private static final int SLAB_BYTES =
        MessageHeaderEncoder.ENCODED_LENGTH + SnapshotSlabEncoder.BLOCK_LENGTH +
            SnapshotSlabEncoder.recordsHeaderLength();

    private final UnsafeBuffer record = new UnsafeBuffer(new byte[RECORD_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotSlabEncoder slabs = new SnapshotSlabEncoder();
    private final Digest checksum = new Digest();
    private final Directories directories;
    private final Tables tables;
    private final NodeRecordEncoder nodes;
    private final SnapshotSink sink;
    private final LogClock clock;
    private final long digest;
    private final UnwrittenRecords[] unwritten;
    /** The feature level of the state. A later one may be in force before the snapshot is complete. */
    private final int level;
    private final MessageTrimmer trimmer;

    private Deque<byte[]> nodeRecords;
    private long records;
    private int tableIndex;
    private int nextSlot;
    private boolean isDone;

    /**
     * Creates a writer for the current state.
     *
     * @param digest of the engine, which the restored engine must have too.
     * @param sink   receives the records.
     */
    public SnapshotWriter(
        final Directories directories, final LogClock clock, final long digest, final SnapshotSink sink)
    {
        this.directories = directories;
        tables = directories.tables();
        nodes = new NodeRecordEncoder(directories.nodes(), record);
        this.clock = clock;
        this.digest = digest;
        this.sink = sink;
        level = directories.settings().level().inForce();
        trimmer = FeatureLevel.trimmerOf(level);
        unwritten = new UnwrittenRecords[tables.count()];
        for (int i = 0; i < unwritten.length; i++)
        {
            unwritten[i] = tables.get(i).slab().unwrittenRecords();
        }
    }

    /**
     * Prepares for changes of the state, before the first step: copies the records of nodes, which are few, and watches
     * the tables.
     */
    public void allowChanges()
    {
        for (int i = 0; i < unwritten.length; i++)
        {
            final Table table = tables.get(i);
            final UnwrittenRecords ofTable = unwritten[i];
            table.slab().beginSnapshot(ofTable, (slot) -> writeSlab(table, ofTable, slot, 1));
        }
        nodeRecords = new ArrayDeque<>();
        for (int length = nodes.encodeNext(); length > 0; length = nodes.encodeNext())
        {
            final byte[] copy = new byte[length];
            record.getBytes(0, copy);
            nodeRecords.add(copy);
        }
        writeNext();
    }

    /**
     * Writes the next record.
     *
     * @return false after the last one.
     */
    public boolean writeNext()
    {
        if (records == 0)
        {
            writeBegin();
        }
        else if (tableIndex < tables.count())
        {
            writeSlabs();
        }
        else
        {
            final int length = nodeRecords == null ? nodes.encodeNext() : takeNodeRecord();
            if (length > 0)
            {
                put(length);
            }
            else
            {
                writeEnd();
            }
        }
        return !isDone;
    }

    private int takeNodeRecord()
    {
        if (nodeRecords.isEmpty())
        {
            return 0;
        }
        final byte[] copy = nodeRecords.remove();
        record.putBytes(0, copy);
        return copy.length;
    }

    private void writeBegin()
    {
        final SnapshotBeginEncoder begin = new SnapshotBeginEncoder();
        begin.wrapAndApplyHeader(record, 0, header)
            .digest(digest)
            .timestampMs(clock.timestampMs())
            .nextUserId(directories.users().table().nextId())
            .nextInstanceId(directories.instances().table().nextId())
            .clockMs(clock.nowMs());
        final List<Table> known = IntStream.range(0, tables.count()).mapToObj(tables::get)
            .filter((table) -> table.definition().firstLevel() <= level)
            .toList();
        final SnapshotBeginEncoder.NextIdsEncoder nextIds = begin.nextIdsCount(known.size());
        known.forEach((table) -> nextIds.next()
            .nextId(table.nextId()).recordTemplateId(table.definition().templateId()));
        put(MessageHeaderEncoder.ENCODED_LENGTH + begin.encodedLength());
    }

    /** Writes as many slots as fit into a record, starting at the next one that was not written yet. */
    private void writeSlabs()
    {
        final Table table = tables.get(tableIndex);
        final int slot = unwritten[tableIndex].next(nextSlot);
        if (slot == Slab.NONE)
        {
            if (nodeRecords != null)
            {
                table.slab().endSnapshot();
            }
            tableIndex++;
            nextSlot = 0;
            writeNext();
            return;
        }

        final int window = windowOf(blockBytes(table) + table.linkBytes(level));
        nextSlot = (slot & -window) + window;
        writeSlab(table, unwritten[tableIndex], slot & -window, window);
    }

    /** Returns the slots in a record: a power of two, so that each record begins at a multiple of it. */
    static int windowOf(final int recordBytes)
    {
        return Integer.highestOneBit(Math.min(Long.SIZE, (RECORD_BYTES_MAX - SLAB_BYTES) / recordBytes));
    }

    private void writeSlab(final Table table, final UnwrittenRecords ofTable, final int firstSlot, final int slots)
    {
        final Slab slab = table.slab();
        final int blockBytes = blockBytes(table);
        final int linkBytes = table.linkBytes(level);
        final long live = ofTable.take(firstSlot, slots);
        int length = 0;
        for (long left = live; left != 0; left &= left - 1)
        {
            final int slot = firstSlot + Long.numberOfTrailingZeros(left);
            final int offset = slab.offset(slot);
            record.putBytes(SLAB_BYTES + length, slab.buffer(slot), offset, blockBytes);
            record.putBytes(SLAB_BYTES + length + blockBytes, slab.buffer(slot), offset + slab.blockBytes(), linkBytes);
            length += blockBytes + linkBytes;
        }
        slabs.wrapAndApplyHeader(record, 0, header)
            .live(live)
            .firstSlot(firstSlot)
            .recordTemplateId(table.definition().templateId())
            .recordBlockLength(blockBytes)
            .links(linkBytes / Integer.BYTES)
            .putRecords(record, SLAB_BYTES, length);
        put(MessageHeaderEncoder.ENCODED_LENGTH + slabs.encodedLength());
    }

    /** Returns the length of a record's fields in the feature level. */
    private int blockBytes(final Table table)
    {
        return trimmer == null ? table.slab().blockBytes() :
            BitUtil.align(FRAMES.blockLength(table.definition().templateId(), level), Long.BYTES);
    }

    private void writeEnd()
    {
        final SnapshotEndEncoder end = new SnapshotEndEncoder();
        end.wrapAndApplyHeader(record, 0, header)
            .records(records - 1)
            .checksum(checksum.value());
        put(MessageHeaderEncoder.ENCODED_LENGTH + end.encodedLength());
        isDone = true;
    }

    private void put(final int newestLength)
    {
        final int length = trimmer == null ? newestLength : trimmer.trim(record, 0, newestLength, record, 0);
        checksum.add(record, 0, length);
        records++;
        sink.record(record, 0, length);
    }
}
