package io.muster.game.output;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.game.output.KeptBroadcasts.NONE;

/**
 * The unacknowledged outputs of one player, numbered from 1, with a cursor at the next one to send.
 * <pre>
 *   head ──────────── unsent ──────────── tail
 *    │ sent, not acked   │ not sent, or to be sent again
 * </pre>
 * A record has its payload, or the position of that among the {@link KeptBroadcasts}. Either counts towards the limit.
 * <p>
 * The outputs at the tail may be <i>withheld</i>: the player was away, so no client has seen their numbers. When some
 * of them are discarded, the later outputs take their numbers, and a client finds no gap.
 */
public final class UnackedOutputs
{
    /** The key with which a visitor gets a withheld output. */
    public static final int WITHHELD_KEY = 1;

    private static final long NONE_WITHHELD = Long.MAX_VALUE;
    private static final int KEPT_OFFSET = 4;
    private static final int TICK_OFFSET = 8;
    private static final int HEADER_BYTES = 16;

    private final PooledQueue records;
    private final KeptBroadcasts broadcasts;
    private int bytesMax;
    private int bytes;
    private int unsent;
    private long headSeq = 1;
    private long unsentSeq = 1;
    private long nextSeq = 1;
    /** The position and the number of the first withheld output. */
    private int withheld;
    private long withheldSeq = NONE_WITHHELD;

    /** @param bytesMax limit of the total size, 16 bytes per output included. */
    public UnackedOutputs(final BufferPool pool, final KeptBroadcasts broadcasts, final int bytesMax)
    {
        records = new PooledQueue(pool);
        this.broadcasts = broadcasts;
        this.bytesMax = bytesMax;
    }

    /** Changes the limit for the outputs that follow. */
    public void limit(final int newBytesMax)
    {
        bytesMax = newBytesMax;
    }

    /** Appends an output. Returns false, and changes nothing, when it would exceed the limit or the node's memory. */
    public boolean append(final long tick, final DirectBuffer payload, final int offset, final int length)
    {
        return append(tick, payload, offset, length, NONE);
    }

    /** As the other method. @param kept the position of the same payload among the broadcasts, if any. */
    public boolean append(
        final long tick, final DirectBuffer payload, final int offset, final int length, final int kept)
    {
        final int record = records.tail();
        if (bytes + sizeOf(length) > bytesMax || !records.append(kept == NONE ? sizeOf(length) : HEADER_BYTES))
        {
            return false;
        }

        final UnsafeBuffer buffer = records.buffer();
        final int index = records.indexOf(record);
        buffer.putInt(index, length);
        buffer.putInt(index + KEPT_OFFSET, kept);
        buffer.putLong(index + TICK_OFFSET, tick);
        if (kept == NONE)
        {
            buffer.putBytes(index + HEADER_BYTES, payload, offset, length);
        }
        else
        {
            broadcasts.hold(kept);
        }
        bytes += sizeOf(length);
        nextSeq++;
        return true;
    }

    /** Withholds the outputs that follow. The caller sends none of them before {@link #stopWithholding}. */
    public void withhold()
    {
        if (withheldSeq == NONE_WITHHELD)
        {
            withheld = records.tail();
            withheldSeq = nextSeq;
        }
    }

    /** Makes the numbers of all outputs final. */
    public void stopWithholding()
    {
        withheldSeq = NONE_WITHHELD;
    }

    /** Discards the oldest withheld outputs. It frees a quarter of the room, so that the others are rarely moved. */
    public void discardWithheld()
    {
        final int bytesKept = Math.min(bytes, bytesMax) / 4 * 3;
        int length = 0;
        for (; withheldSeq < nextSeq && bytes > bytesKept; nextSeq--)
        {
            final int record = withheld + length;
            bytes -= sizeOf(records.intAt(record));
            broadcasts.release(keptOf(record));
            length += recordBytes(record);
        }
        if (length > 0)
        {
            records.cut(withheld, length);
        }
    }

    /** Removes outputs up to this number. Returns false for a number that is already acknowledged or was never sent. */
    public boolean ack(final long seq)
    {
        if (seq < headSeq || seq >= nextSeq)
        {
            return false;
        }

        for (; headSeq <= seq; headSeq++)
        {
            final int record = records.head();
            bytes -= sizeOf(records.intAt(record));
            broadcasts.release(keptOf(record));
            records.remove(recordBytes(record));
        }
        if (withheldSeq < headSeq)
        {
            withheld = records.head();
            withheldSeq = headSeq;
        }
        if (unsentSeq < headSeq)
        {
            rewind();
        }
        return true;
    }

    /** Passes all outputs to a visitor. */
    public void visit(final PayloadVisitor visitor)
    {
        int record = records.head();
        for (long seq = headSeq; seq < nextSeq; seq++, record += recordBytes(record))
        {
            visitor.onPayload(seq, seq < withheldSeq ? 0 : WITHHELD_KEY, tickOf(record),
                new UnsafeBuffer(bufferOf(record), offsetOf(record), records.intAt(record)));
        }
    }

    /** Removes all outputs, and continues the numbers of another buffer after its last acknowledged output. */
    public void restore(final long ackedSeq)
    {
        ack(lastSeq());
        headSeq = ackedSeq + 1;
        nextSeq = headSeq;
        stopWithholding();
        rewind();
    }

    /** Schedules all outputs to be sent again. */
    public void rewind()
    {
        unsent = records.head();
        unsentSeq = headSeq;
    }

    /** Removes all outputs, and restarts the numbers at 1 for another player. */
    public void reset()
    {
        restore(0);
    }

    /** Loads the oldest output into the cache of the processor. The result has no meaning. */
    public long preload()
    {
        return isEmpty() ? records.tail() : records.intAt(records.head());
    }

    public boolean isEmpty()
    {
        return headSeq == nextSeq;
    }

    public boolean hasUnsent()
    {
        return unsentSeq < nextSeq;
    }

    /** True if an output was sent and is not acknowledged. */
    public boolean awaitsAck()
    {
        return headSeq < unsentSeq;
    }

    /** Returns the number of the last output that was acknowledged. */
    public long ackedSeq()
    {
        return headSeq - 1;
    }

    /** Returns the number of the last output. */
    public long lastSeq()
    {
        return nextSeq - 1;
    }

    /** Returns the total size in bytes. */
    public int bytes()
    {
        return bytes;
    }

    /** Returns the number of the next output to send. The four methods below also refer to it. */
    public long unsentSeq()
    {
        return unsentSeq;
    }

    public long unsentTick()
    {
        return tickOf(unsent);
    }

    public DirectBuffer unsentBuffer()
    {
        return bufferOf(unsent);
    }

    public int unsentOffset()
    {
        return offsetOf(unsent);
    }

    public int unsentLength()
    {
        return records.intAt(unsent);
    }

    /** Advances the cursor to the following output. */
    public void sent()
    {
        unsent += recordBytes(unsent);
        unsentSeq++;
    }

    private int keptOf(final int record)
    {
        return records.intAt(record + KEPT_OFFSET);
    }

    private long tickOf(final int record)
    {
        return records.buffer().getLong(records.indexOf(record) + TICK_OFFSET);
    }

    private DirectBuffer bufferOf(final int record)
    {
        return keptOf(record) == NONE ? records.buffer() : broadcasts.buffer();
    }

    private int offsetOf(final int record)
    {
        return keptOf(record) == NONE ? records.indexOf(record) + HEADER_BYTES : broadcasts.offsetOf(keptOf(record));
    }

    private int recordBytes(final int record)
    {
        return keptOf(record) == NONE ? sizeOf(records.intAt(record)) : HEADER_BYTES;
    }

    private static int sizeOf(final int length)
    {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
