package io.muster.session.datagram;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * The datagrams of one player that the event loop has read, and that nobody has opened yet. The event loop adds them,
 * and the thread that has the player's path takes them. The oldest is at the beginning, so the usual one or two
 * datagrams always use the same lines of the cache.
 */
final class DatagramMailbox
{
    /** A player sends far less between two ticks. */
    static final int BYTES_MAX = 4_096;

    /** The time of the arrival, and the length. */
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** The arrival of the datagram that was taken last. */
    long takenArrivalNs;

    private final UnsafeBuffer entries = new UnsafeBuffer(new byte[BYTES_MAX]);
    private volatile int bytes;
    private volatile long oldestNs;

    /** Returns false, without the datagram, if the mailbox is full. */
    synchronized boolean add(final byte[] datagram, final int length, final long nowNs)
    {
        final int at = bytes;
        if (at + HEADER_BYTES + length > BYTES_MAX)
        {
            return false;
        }
        entries.putLong(at, nowNs);
        entries.putInt(at + Long.BYTES, length);
        entries.putBytes(at + HEADER_BYTES, datagram, 0, length);
        oldestNs = entries.getLong(0);
        bytes = at + HEADER_BYTES + length;
        return true;
    }

    boolean isEmpty()
    {
        return bytes == 0;
    }

    /** Returns the time for which the oldest datagram has waited, or 0. */
    long waitedNs(final long nowNs)
    {
        return isEmpty() ? 0 : nowNs - oldestNs;
    }

    /** Moves the oldest datagram, which must exist, to an array. Returns its length. */
    synchronized int take(final byte[] datagram)
    {
        takenArrivalNs = entries.getLong(0);
        final int length = entries.getInt(Long.BYTES);
        final int rest = bytes - HEADER_BYTES - length;
        entries.getBytes(HEADER_BYTES, datagram, 0, length);
        System.arraycopy(entries.byteArray(), HEADER_BYTES + length, entries.byteArray(), 0, rest);
        oldestNs = entries.getLong(0);
        bytes = rest;
        return length;
    }
}
