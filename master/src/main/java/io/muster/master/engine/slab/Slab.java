package io.muster.master.engine.slab;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.nio.ByteOrder;
import java.util.function.IntConsumer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Records of equal size outside the heap. Each record keeps its slot until it is removed.
 * <p>
 * A record is an SBE block followed by the links of its groups. Growing copies nothing (see {@link ChunkedMemory}). The
 * lowest free slot is allocated first, so a restored slab behaves like the original, whatever was removed before.
 * <p>
 * The digest covers every byte of every record, links included. It does not depend on the order of changes, costs one
 * multiplication a change, and can be recomputed from the bytes.
 */
public final class Slab
{
    /** The result if the slab is full or nothing was found. */
    public static final int NONE = -1;

    /** Maximum number of records. Indexes store slots in 27 bits and need one value for "none". */
    public static final int RECORDS_MAX = (1 << 27) - 1;

    private static final boolean IS_LITTLE_ENDIAN = ByteOrder.nativeOrder() == LITTLE_ENDIAN;
    private static final int LINK_PLACE = 0x8000;

    private final int blockBytes;
    private final int recordBytes;
    private int recordsMax;
    private final ChunkedMemory chunks;
    private final SlotSet live = new SlotSet();
    private final IncrementalDigest digest = new IncrementalDigest();
    private final IncrementalDigest recomputed = new IncrementalDigest();
    private UnwrittenRecords unwritten;
    private IntConsumer snapshot;
    /** The slot that was used last, since a command uses many fields of one record in a row. At first none. */
    private long recentSlot = Long.MIN_VALUE;
    private long recentAddress;

    /**
     * Creates an empty slab.
     *
     * @param blockBytes size of the SBE block.
     * @param links      number of links after the block, each a slot.
     * @param recordsMax limit beyond which {@link #allocate} returns {@link #NONE}.
     */
    public Slab(final int blockBytes, final int links, final int recordsMax)
    {
        if (blockBytes < 1 || recordsMax < 1 || recordsMax > RECORDS_MAX)
        {
            throw new IllegalArgumentException(blockBytes + " bytes, at most " + recordsMax + " records");
        }
        this.blockBytes = alignToWord(blockBytes);
        this.recordBytes = alignToWord(this.blockBytes + links * Integer.BYTES);
        this.recordsMax = recordsMax;
        chunks = new ChunkedMemory(recordBytes);
    }

    /** Changes the limit. Existing records stay, even beyond it. */
    public void limit(final int newRecordsMax)
    {
        recordsMax = newRecordsMax;
    }

    /** Allocates the lowest free slot, filled with zeros. @return {@link #NONE} if the slab is full. */
    public int allocate()
    {
        final int slot = live.firstGap();
        if (slot >= recordsMax)
        {
            return NONE;
        }
        allocateAt(slot);
        return slot;
    }

    /** Allocates a given slot, filled with zeros, for a record of a snapshot. */
    public void allocateAt(final int slot)
    {
        if (slot < 0 || slot >= RECORDS_MAX || live.contains(slot))
        {
            throw new IllegalStateException("slot " + slot + " is taken, or beyond " + RECORDS_MAX);
        }
        live.add(slot);
        chunks.ensure(slot);
        recentSlot = Long.MIN_VALUE; // The first chunk may have moved.
    }

    /**
     * Restores a record of a snapshot at its slot. The snapshot's block and links may be shorter or longer than here:
     * missing bytes are zero, and excess bytes are ignored.
     *
     * @param sourceBlockBytes size of the record's block in the snapshot, a multiple of 8.
     * @param sourceLinkBytes  size of the links that follow it, a multiple of 8.
     */
    public void restore(
        final int slot,
        final DirectBuffer source,
        final int offset,
        final int sourceBlockBytes,
        final int sourceLinkBytes)
    {
        if (((sourceBlockBytes | sourceLinkBytes) & 7) != 0)
        {
            throw new IllegalArgumentException(
                sourceBlockBytes + " and " + sourceLinkBytes + " bytes are not multiples of 8");
        }
        allocateAt(slot);
        for (int at = 0; at < Math.min(blockBytes, sourceBlockBytes); at += Long.BYTES)
        {
            putLong(slot, at, source.getLong(offset + at, LITTLE_ENDIAN));
        }
        for (int at = 0; at < Math.min(linkBytes(), sourceLinkBytes); at += Long.BYTES)
        {
            putLong(slot, blockBytes + at, source.getLong(offset + sourceBlockBytes + at, LITTLE_ENDIAN));
        }
    }

    /** Frees a slot and fills it with zeros. */
    public void free(final int slot)
    {
        requireLive(slot);
        writeBeforeChange(slot);
        final long record = address(slot);
        for (int at = 0; at < recordBytes; at += Long.BYTES)
        {
            final long before = UnsafeApi.getLong(record + at);
            if (before != 0)
            {
                digest.change(digestPosition(slot, at), littleEndian(before), 0);
                UnsafeApi.putLong(record + at, 0);
            }
        }
        live.remove(slot);
    }

    /** True if there is a record at a slot. */
    public boolean isLive(final int slot)
    {
        return slot >= 0 && live.contains(slot);
    }

    /** Returns the first slot with a record, from the given one on, or {@link #NONE}. */
    public int next(final int fromSlot)
    {
        return live.next(fromSlot);
    }

    /** Returns the number of records. */
    public int count()
    {
        return live.count();
    }

    /** Returns the limit of records. */
    public int recordsMax()
    {
        return recordsMax;
    }

    /** True if the number of records has reached the limit. */
    public boolean isFull()
    {
        return live.count() >= recordsMax;
    }

    /** Returns the number of records that can be added. */
    public int room()
    {
        return Math.max(0, recordsMax - live.count());
    }

    /** Returns the size of a record in bytes, links included. */
    public int recordBytes()
    {
        return recordBytes;
    }

    /** Returns the size of a record's block in bytes, rounded up to a multiple of 8. */
    public int blockBytes()
    {
        return blockBytes;
    }

    /** Returns the size of a record's links in bytes. They follow its block. */
    public int linkBytes()
    {
        return recordBytes - blockBytes;
    }

    /** Returns the offset of a link in a record. */
    public int linkOffset(final int link)
    {
        return blockBytes + link * Integer.BYTES;
    }

    /** Returns the buffer that contains a record, at {@link #offset}, for reading only. It stays valid. */
    public DirectBuffer buffer(final int slot)
    {
        return chunks.buffer(slot);
    }

    /** Returns the offset of a record in its {@link #buffer}. */
    public int offset(final int slot)
    {
        return chunks.offset(slot);
    }

    /** Returns the number in a field. Fields of one byte are unsigned, wider ones are signed. */
    public long get(final int slot, final Field field)
    {
        return field.valueIn(getLong(slot, field.offset() & ~7));
    }

    /** Changes the number in a field, and the digest. */
    public void put(final int slot, final Field field, final long value)
    {
        final int at = field.offset();
        final int shift = (at & 7) << 3;
        putBits(slot, at & ~7, -1L >>> Long.SIZE - (field.bytes() << 3) << shift, value << shift);
    }

    /** Returns the 32-bit number at an offset in a record. */
    public int getInt(final int slot, final int at)
    {
        final int bits = UnsafeApi.getInt(address(slot) + at);
        return IS_LITTLE_ENDIAN ? bits : Integer.reverseBytes(bits);
    }

    /** Changes the 32-bit number at an offset in a record, a multiple of 4. */
    public void putInt(final int slot, final int at, final int value)
    {
        final int shift = (at & 4) << 3;
        putBits(slot, at & ~7, 0xFFFF_FFFFL << shift, (long)value << shift);
    }

    /** Returns the 64-bit number at an offset in a record. */
    public long getLong(final int slot, final int at)
    {
        return littleEndian(UnsafeApi.getLong(address(slot) + at));
    }

    /** Changes the 64-bit number at an offset, a multiple of 8. */
    public void putLong(final int slot, final int at, final long value)
    {
        putBits(slot, at, -1L, value);
    }

    /** Changes the bits of a word that a mask selects. Every change of a field goes through this method. */
    private void putBits(final int slot, final int at, final long mask, final long bits)
    {
        final long word = address(slot) + at;
        final long before = littleEndian(UnsafeApi.getLong(word));
        final long after = before & ~mask | bits & mask;
        if (before != after)
        {
            writeBeforeChange(slot);
            digest.change(digestPosition(slot, at), before, after);
            UnsafeApi.putLong(word, littleEndian(after));
        }
    }

    private static long littleEndian(final long word)
    {
        return IS_LITTLE_ENDIAN ? word : Long.reverseBytes(word);
    }

    /** Changes a text field. The text is copied and padded with zeros. */
    public void putText(
        final int slot, final Field field, final DirectBuffer source, final int sourceOffset, final int length)
    {
        for (int at = 0; at < field.bytes(); at += Long.BYTES)
        {
            putLong(slot, field.offset() + at, TextKey.word(source, sourceOffset, length, at));
        }
    }

    /** Returns the present records, all of which a new snapshot has to write. */
    public UnwrittenRecords unwrittenRecords()
    {
        return new UnwrittenRecords(live);
    }

    /**
     * Begins a snapshot during which records may change.
     *
     * @param records those that it still has to write.
     * @param writer  writes the record at a slot, at the last moment before it changes or is removed.
     */
    public void beginSnapshot(final UnwrittenRecords records, final IntConsumer writer)
    {
        if (unwritten != null)
        {
            throw new IllegalStateException("another snapshot is being written");
        }
        unwritten = records;
        snapshot = writer;
    }

    /** Ends the snapshot, after all its records were written. */
    public void endSnapshot()
    {
        unwritten = null;
        snapshot = null;
    }

    private long address(final int slot)
    {
        if (slot != recentSlot)
        {
            recentAddress = chunks.address(slot);
            recentSlot = slot;
        }
        return recentAddress;
    }

    private void writeBeforeChange(final int slot)
    {
        if (unwritten != null && unwritten.contains(slot))
        {
            snapshot.accept(slot);
        }
    }

    /** Returns the digest of all records. Equal slabs have equal digests, and an empty slab has 0. */
    public long digest()
    {
        return digest.value();
    }

    /** Computes the digest of all records from their bytes. */
    public long computeDigest()
    {
        recomputed.reset();
        for (int slot = next(0); slot != NONE; slot = next(slot + 1))
        {
            addRecord(slot);
        }
        return recomputed.value();
    }

    /** Computes the digest of one record at its slot. The digest of all records is not the sum of these. */
    public long digestOf(final int slot)
    {
        recomputed.reset();
        addRecord(slot);
        return recomputed.value();
    }

    /** Returns the bytes of the records and of the set of their slots. */
    public long bytes()
    {
        return chunks.bytes() + live.bytes();
    }

    private void addRecord(final int slot)
    {
        for (int at = 0; at < recordBytes; at += Long.BYTES)
        {
            recomputed.change(digestPosition(slot, at), 0, getLong(slot, at));
        }
    }

    /** Returns the position for the digest. That of a link does not depend on the block's length, which may grow. */
    private long digestPosition(final int slot, final int at)
    {
        return (long)slot << 16 | (at < blockBytes ? at : LINK_PLACE + at - blockBytes);
    }

    private static int alignToWord(final int bytes)
    {
        return bytes + Long.BYTES - 1 & -Long.BYTES;
    }

    private void requireLive(final int slot)
    {
        if (!isLive(slot))
        {
            throw new IllegalStateException("no record at slot " + slot);
        }
    }
}
