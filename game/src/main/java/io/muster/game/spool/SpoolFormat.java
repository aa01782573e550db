package io.muster.game.spool;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The layout of a segment: a header, then records. All numbers are big-endian.
 * <pre>
 *   header   magic:4 version:4
 *   record   crc:4 length:4 kind:1 id:8          the CRC-32C covers the rest of the record
 *   entry    record owner:8 storeId:8 timeMs:8 message
 * </pre>
 * A position counts the bytes of all records since the spool was created. The id of an entry is the position at which
 * it was first appended, so ids give the order of entries even after some were copied.
 */
final class SpoolFormat
{
    /** The ASCII of "MSPL". */
    static final int MAGIC = 0x4D53504C;
    static final int VERSION = 1;
    static final int HEADER_BYTES = 8;

    /** An entry with a write. */
    static final byte WRITE = 1;
    /** An entry with a write that is sent only after a restart. */
    static final byte DEFERRED = 2;
    /** Removes the entry with the record's id. */
    static final byte REMOVED = 3;
    /** States that everything before this record was synced. Its id is its own position. */
    static final byte SYNCED = 4;

    static final int RECORD_BYTES = 17;
    static final int ENTRY_BYTES = RECORD_BYTES + 3 * Long.BYTES;

    private static final int LENGTH_OFFSET = 4;
    private static final int KIND_OFFSET = 8;
    private static final int ID_OFFSET = 9;

    private SpoolFormat()
    {
    }

    static ByteBuffer header()
    {
        return ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC).putInt(VERSION).flip();
    }

    static byte[] record(final byte kind, final long id)
    {
        return seal(begin(RECORD_BYTES, kind, id));
    }

    static byte[] record(final SpoolEntry entry, final byte[] message)
    {
        return seal(begin(entry.length, entry.isDeferred() ? DEFERRED : WRITE, entry.id)
            .putLong(entry.owner()).putLong(entry.storeId()).putLong(entry.timeMs()).put(message));
    }

    private static ByteBuffer begin(final int length, final byte kind, final long id)
    {
        return ByteBuffer.allocate(length).putInt(0).putInt(length).put(kind).putLong(id);
    }

    private static byte[] seal(final ByteBuffer record)
    {
        return record.putInt(0, checksum(record, 0, record.capacity())).array();
    }

    /** True if a complete record with the right checksum begins at an offset. */
    static boolean isRecord(final ByteBuffer bytes, final int offset)
    {
        final int left = bytes.capacity() - offset;
        final int length = left < RECORD_BYTES ? 0 : length(bytes, offset);
        return length >= RECORD_BYTES && length <= left && bytes.getInt(offset) == checksum(bytes, offset, length);
    }

    static int length(final ByteBuffer bytes, final int offset)
    {
        return bytes.getInt(offset + LENGTH_OFFSET);
    }

    static byte kind(final ByteBuffer bytes, final int offset)
    {
        return bytes.get(offset + KIND_OFFSET);
    }

    static long id(final ByteBuffer bytes, final int offset)
    {
        return bytes.getLong(offset + ID_OFFSET);
    }

    static SpoolEntry entry(final ByteBuffer bytes, final int offset)
    {
        final int fields = offset + RECORD_BYTES;
        return new SpoolEntry(id(bytes, offset), length(bytes, offset), kind(bytes, offset) == DEFERRED,
            bytes.getLong(fields), bytes.getLong(fields + Long.BYTES), bytes.getLong(fields + 2 * Long.BYTES));
    }

    private static int checksum(final ByteBuffer bytes, final int offset, final int length)
    {
        final CRC32C crc = new CRC32C();
        crc.update(bytes.array(), offset + LENGTH_OFFSET, length - LENGTH_OFFSET);
        return (int)crc.getValue();
    }
}
