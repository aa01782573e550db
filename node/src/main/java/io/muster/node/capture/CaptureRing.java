package io.muster.node.capture;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.CapturedEncoder;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A ring buffer into which one thread copies the messages to be captured. It never blocks and allocates nothing. If the
 * ring is full, the message is dropped and counted. Messages have the same form as in a batch, so the writer passes
 * them to the disk without another copy; Agrona's ring buffers store a header before each message and return them one
 * by one. There is one producer and one consumer, so neither waits for the other.
 */
public final class CaptureRing
{
    /** Longer messages, and those above a quarter of the ring, are dropped and counted. */
    static final int MESSAGE_BYTES_MAX = 1 << 20;

    /** The number of messages (upper half) and of bytes (lower half), in one word so that both are consistent. */
    private static final int TAIL = RingBufferDescriptor.TAIL_POSITION_OFFSET;
    /** The end of the last complete lap, where the next message did not fit before the end of the ring. */
    private static final int ROUND_END = RingBufferDescriptor.HEAD_CACHE_POSITION_OFFSET;
    private static final int HEAD = RingBufferDescriptor.HEAD_POSITION_OFFSET;

    private final Capture capture;
    private final int capacity;
    private final int messageBytesMax;
    private final UnsafeBuffer buffer;

    // Owned by the capturing thread.
    private int tail;
    private int claimedTail;
    private int knownHead;
    private int messages;
    private long timeNs;
    private boolean isTimeOld = true;

    // Owned by the writer.
    private final ByteBuffer[] regions;
    private int scanned;
    private int taken;
    private int scannedMessages;
    private int takenMessages;

    CaptureRing(final Capture capture, final int capacity)
    {
        this.capture = capture;
        this.capacity = capacity;
        messageBytesMax = Math.min(MESSAGE_BYTES_MAX, capacity / 4);
        final ByteBuffer bytes =
            BufferUtil.allocateDirectAligned(capacity + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES);
        buffer = new UnsafeBuffer(bytes);
        regions = new ByteBuffer[]{bytes.duplicate(), bytes.duplicate()};

        // One lap before the overflow of positions, so that every ring that wraps at all has handled the overflow.
        tail = Integer.MIN_VALUE - capacity;
        knownHead = tail;
        scanned = tail;
        taken = tail;
        claimedTail = tail;
        publish();
        release();
    }

    /** True if the capture is enabled. Check it before any work that is needed only for the capture. */
    public boolean isEnabled()
    {
        return capture.isEnabled();
    }

    /** Starts a batch of messages with the same time, since reading the clock costs as much as copying a message. */
    public void beginBatch()
    {
        isTimeOld = true;
    }

    /** Returns the time of the present batch, which the first call reads from the clock. */
    long batchTimeNs()
    {
        if (isTimeOld)
        {
            isTimeOld = false;
            timeNs = Math.max(capture.timeNs(), timeNs);
        }
        return timeNs;
    }

    /** Sets the highest known log position, which is stored with all later messages of the process. */
    public void logPosition(final long position)
    {
        capture.position(position);
    }

    /** Returns the maximum length of a message. */
    public int messageBytesMax()
    {
        return messageBytesMax - CapturedEncoder.BLOCK_LENGTH;
    }

    /** True if {@link #claim} has room for a message now, wherever the ring wraps. */
    public boolean hasRoom(final int length)
    {
        return tail - buffer.getIntAcquire(capacity + HEAD) + 2 * (CapturedEncoder.BLOCK_LENGTH + length) <= capacity;
    }

    /** Captures a message that belongs to no player or instance, with a time of its own. */
    public void captureMessage(final CaptureWay ingress, final DirectBuffer source, final int offset, final int length)
    {
        beginBatch();
        final int index = claim(ingress, 0, 0, length);
        if (index > 0)
        {
            buffer.putBytes(index, source, offset, length);
            commit();
        }
    }

    /** Captures an event without a message, with a time of its own. */
    public void captureEvent(final CaptureWay ingress, final long peer, final long userId)
    {
        beginBatch();
        if (claim(ingress, peer, userId, 0) > 0)
        {
            commit();
        }
    }

    /** Captures a record of {@link SharedFrames}. Each of its frames counts as a message. */
    void captureFrames(final DirectBuffer record, final int length, final int frameCount)
    {
        final int index = claim(CaptureWay.TO_PLAYERS, frameCount, 0, length);
        if (index > 0)
        {
            buffer.putBytes(index, record, 0, length);
            messages += frameCount - 1;
            commit();
        }
        else if (isEnabled())
        {
            capture.counters().dropped.getAndAdd(frameCount - 1);
        }
    }

    /**
     * Reserves space for a message. Write it into {@link #buffer} at the returned index, and then {@link #commit} it. A
     * claim that is not committed is discarded by the next one.
     *
     * @param peer   a connection or an instance, depending on the direction; or 0.
     * @param userId the user to whom the message belongs, or 0 if unknown.
     * @return the index, or 0 if the capture is disabled or the ring is full.
     */
    public int claim(final CaptureWay ingress, final long peer, final long userId, final int length)
    {
        claimedTail = tail;
        if (!isEnabled())
        {
            return 0;
        }
        final int bytes = CapturedEncoder.BLOCK_LENGTH + length;
        if (length > messageBytesMax() || !makeRoom(bytes))
        {
            capture.counters().dropped.increment();
            return 0;
        }
        claimedTail = tail + bytes;
        final int index = indexOf(tail);
        buffer.putLong(index + CapturedEncoder.timeNsEncodingOffset(), batchTimeNs(), ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(index + CapturedEncoder.positionEncodingOffset(), capture.position(), ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(index + CapturedEncoder.peerEncodingOffset(), peer, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(index + CapturedEncoder.userIdEncodingOffset(), userId, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(index + CapturedEncoder.lengthEncodingOffset(), length, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(index + CapturedEncoder.wayEncodingOffset(), (byte)ingress.value());
        return index + CapturedEncoder.BLOCK_LENGTH;
    }

    /** Keeps messages contiguous: if one does not fit before the end of the ring, the rest of the lap stays unused. */
    private boolean makeRoom(final int bytes)
    {
        final int index = indexOf(tail);
        final int toEnd = capacity - index;
        final int skipped = bytes > toEnd ? toEnd : 0;
        final int end = tail + skipped + bytes;
        if (end - knownHead > capacity)
        {
            knownHead = buffer.getIntAcquire(capacity + HEAD);
            if (end - knownHead > capacity)
            {
                return false;
            }
        }
        if (bytes >= toEnd)
        {
            buffer.putInt(capacity + ROUND_END, bytes == toEnd ? capacity : index);
        }
        tail += skipped;
        return true;
    }

    /** Returns the buffer for the claimed message. */
    public MutableDirectBuffer buffer()
    {
        return buffer;
    }

    /**
     * Completes the claimed message.
     *
     * @throws IllegalStateException if there is no successful claim.
     */
    public void commit()
    {
        if (claimedTail == tail)
        {
            throw new IllegalStateException("no message is claimed");
        }
        tail = claimedTail;
        messages++;
        publish();
        capture.wakeWriter();
    }

    private void publish()
    {
        buffer.putLongRelease(capacity + TAIL, (long)messages << Integer.SIZE | tail & 0xFFFF_FFFFL);
    }

    int capacity()
    {
        return capacity;
    }

    /** Determines the present end of the messages. @return the number of available bytes. */
    int scan()
    {
        final long messagesAndTail = buffer.getLongAcquire(capacity + TAIL);
        scanned = (int)messagesAndTail;
        scannedMessages = (int)(messagesAndTail >> Integer.SIZE);
        return available();
    }

    /** Returns the number of scanned bytes that are not taken yet. */
    int available()
    {
        return scanned - taken;
    }

    /**
     * Takes scanned messages. {@link #release} returns their space.
     *
     * @param bytesMax takes no further message once this size is reached.
     * @return the number of messages in {@link #regions}.
     */
    int take(final int bytesMax)
    {
        return available() <= bytesMax ? takeAll() : takeSome(bytesMax);
    }

    private int takeAll()
    {
        final boolean isOneRound = isOneRound();
        show(indexOf(taken), isOneRound ? indexOf(scanned) : roundEnd(), isOneRound ? 0 : indexOf(scanned));
        final int count = scannedMessages - takenMessages;
        taken = scanned;
        takenMessages = scannedMessages;
        return count;
    }

    /** Takes messages up to the end of the ring at most. */
    private int takeSome(final int bytesMax)
    {
        if (!isOneRound() && indexOf(taken) >= roundEnd())
        {
            taken += capacity - indexOf(taken);
        }
        final int begin = indexOf(taken);
        final int end = isOneRound() ? indexOf(scanned) : roundEnd();
        int index = begin;
        int count = 0;
        while (index - begin < bytesMax && index < end)
        {
            count += messagesAt(index);
            index += CapturedEncoder.BLOCK_LENGTH +
                buffer.getInt(index + CapturedEncoder.lengthEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        }
        show(begin, index, 0);
        taken += index - begin;
        takenMessages += count;
        return count;
    }

    private int messagesAt(final int index)
    {
        return buffer.getByte(index + CapturedEncoder.wayEncodingOffset()) == CaptureWay.TO_PLAYERS.value() ?
            (int)buffer.getLong(index + CapturedEncoder.peerEncodingOffset(), ByteOrder.LITTLE_ENDIAN) : 1;
    }

    private boolean isOneRound()
    {
        return (taken & -capacity) == (scanned & -capacity);
    }

    private int roundEnd()
    {
        return buffer.getInt(capacity + ROUND_END);
    }

    private void show(final int begin, final int end, final int endFromStart)
    {
        regions[0].limit(end).position(begin);
        regions[1].limit(endFromStart).position(0);
    }

    /** Returns the messages that were taken last, between position and limit of each region. */
    ByteBuffer[] regions()
    {
        return regions;
    }

    /** Releases the space of the taken messages, after they were written or dropped. */
    void release()
    {
        buffer.putIntRelease(capacity + HEAD, taken);
    }

    private int indexOf(final int position)
    {
        return position & capacity - 1;
    }
}
