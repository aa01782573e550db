package io.muster.game.spool;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.TreeMap;

import static io.muster.game.spool.SpoolFormat.HEADER_BYTES;
import static io.muster.game.spool.SpoolFormat.RECORD_BYTES;

/**
 * Reads the segments of a spool at its start.
 * <p>
 * A crash can tear only what was not synced, and no such write was sent or confirmed. So a bad record is cut off with
 * all that follows, unless a later segment or a later SYNCED record shows that it was once complete. Then the spool is
 * refused: to continue would lose a write, and let later writes of its owner overtake it.
 */
final class SpoolRecovery
{
    /** The entries that were not removed, by id. */
    final TreeMap<Long, SpoolEntry> entries = new TreeMap<>();
    /** The position after the last record. */
    long end;

    private final SpoolDisk disk;

    /** @throws CodedException SPOOL_DAMAGED or SPOOL_TOO_NEW; then no file was changed. */
    SpoolRecovery(final SpoolDisk disk, final long[] bases) throws IOException
    {
        this.disk = disk;
        for (int i = 0; i < bases.length; i++)
        {
            if (i > 0 && bases[i] != end)
            {
                throw damaged(bases[i], "does not continue the segment before it");
            }
            read(bases[i], i == bases.length - 1);
        }
    }

    private void read(final long base, final boolean isLast) throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(disk.length(base)));
        disk.read(base, 0, bytes);
        end = base;
        if (isLast && bytes.capacity() <= HEADER_BYTES && !hasMagic(bytes))
        {
            disk.write(base, 0, SpoolFormat.header());
            disk.sync(base);
            return;
        }
        checkHeader(base, bytes);

        int offset = HEADER_BYTES;
        for (; SpoolFormat.isRecord(bytes, offset); offset += SpoolFormat.length(bytes, offset))
        {
            apply(bytes, offset);
            end += SpoolFormat.length(bytes, offset);
        }
        if (offset < bytes.capacity() && (!isLast || wasSynced(base, bytes, offset)))
        {
            throw damaged(base, "has a damaged record at byte " + offset);
        }
        if (isLast)
        {
            // After a kill the last records may be only in the page cache, and they are about to be sent.
            disk.truncate(base, offset);
            disk.sync(base);
        }
    }

    private static boolean hasMagic(final ByteBuffer bytes)
    {
        return bytes.capacity() >= HEADER_BYTES && bytes.getInt(0) == SpoolFormat.MAGIC;
    }

    private void checkHeader(final long base, final ByteBuffer bytes)
    {
        if (!hasMagic(bytes))
        {
            throw damaged(base, "is not a segment of a spool");
        }
        final int version = bytes.getInt(Integer.BYTES);
        if (version != SpoolFormat.VERSION)
        {
            throw ErrorCode.SPOOL_TOO_NEW.exception(disk.nameOf(base) + " has the format " + version +
                ", and this build reads the format " + SpoolFormat.VERSION);
        }
    }

    private void apply(final ByteBuffer bytes, final int offset)
    {
        final byte kind = SpoolFormat.kind(bytes, offset);
        if (kind == SpoolFormat.REMOVED)
        {
            entries.remove(SpoolFormat.id(bytes, offset));
        }
        else if (kind != SpoolFormat.SYNCED)
        {
            final SpoolEntry entry = SpoolFormat.entry(bytes, offset);
            entry.position = end;
            entries.put(entry.id, entry);
        }
    }

    private static boolean wasSynced(final long base, final ByteBuffer bytes, final int badOffset)
    {
        for (int offset = badOffset + 1; offset <= bytes.capacity() - RECORD_BYTES; offset++)
        {
            if (SpoolFormat.kind(bytes, offset) == SpoolFormat.SYNCED &&
                SpoolFormat.id(bytes, offset) == base + offset - HEADER_BYTES && SpoolFormat.isRecord(bytes, offset))
            {
                return true;
            }
        }
        return false;
    }

    private CodedException damaged(final long base, final String problem)
    {
        return ErrorCode.SPOOL_DAMAGED.exception(disk.nameOf(base) + " " + problem);
    }
}
