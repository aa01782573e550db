package io.muster.game.output;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * The payloads of an instance's broadcasts, each stored once for all seats that have not acknowledged it. A payload is
 * known by its position, which stays valid while the buffer is compacted or replaced. Holds a pooled buffer only while
 * it is not empty.
 */
public final class KeptBroadcasts
{
    /** The position of a payload that is not kept here. Other positions are multiples of eight. */
    public static final int NONE = -1;

    private static final int HOLDERS_OFFSET = 4;
    private static final int HEADER_BYTES = 8;

    private final PooledQueue records;
    private final int bytesMax;

    /** @param bytesMax bounds what one seat that no longer receives can keep from being freed. */
    public KeptBroadcasts(final BufferPool pool, final int bytesMax)
    {
        records = new PooledQueue(pool);
        this.bytesMax = bytesMax;
    }

    /** Stores a payload, which the caller holds. Returns its position, or {@link #NONE} if there is no room. */
    public int add(final DirectBuffer payload, final int offset, final int length)
    {
        final int position = records.tail();
        if (records.bytes() + recordBytes(length) > bytesMax || !records.append(recordBytes(length)))
        {
            return NONE;
        }
        final int index = records.indexOf(position);
        records.buffer().putInt(index, length);
        records.buffer().putInt(index + HOLDERS_OFFSET, 1);
        records.buffer().putBytes(index + HEADER_BYTES, payload, offset, length);
        return position;
    }

    /** Adds a holder of a payload. */
    void hold(final int position)
    {
        addHolders(position, 1);
    }

    /**
     * Removes a holder of a payload, unless the position is {@link #NONE}. Frees the first payloads without holders.
     */
    public void release(final int position)
    {
        if (position != NONE)
        {
            addHolders(position, -1);
        }
        while (records.bytes() > 0 && records.intAt(records.head() + HOLDERS_OFFSET) == 0)
        {
            records.remove(recordBytes(records.intAt(records.head())));
        }
    }

    DirectBuffer buffer()
    {
        return records.buffer();
    }

    /** Returns the offset of a payload in {@link #buffer}. */
    int offsetOf(final int position)
    {
        return records.indexOf(position) + HEADER_BYTES;
    }

    private void addHolders(final int position, final int count)
    {
        final int holders = position + HOLDERS_OFFSET;
        records.buffer().putInt(records.indexOf(holders), records.intAt(holders) + count);
    }

    private static int recordBytes(final int length)
    {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
