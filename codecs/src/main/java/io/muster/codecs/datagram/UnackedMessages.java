package io.muster.codecs.datagram;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.datagram.DatagramFormat.LENGTH_BYTES;
import static io.muster.codecs.datagram.DatagramFormat.entryBytesAt;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** The latest messages that the peer has not acknowledged, as the entries of datagrams. Their numbers have no gap. */
final class UnackedMessages
{
    /** A few datagrams. More belongs on the connection, which has congestion control. */
    static final int BYTES_MAX = 4_096;

    private static final int FIELDS = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int INSTANCE = FIELDS + StateDecoder.instanceIdEncodingOffset();
    private static final int SEQ = FIELDS + StateDecoder.stateSeqEncodingOffset();
    private static final int PREVIOUS = FIELDS + StateDecoder.previousStateSeqEncodingOffset();
    private static final int KEY = FIELDS + StateDecoder.keyEncodingOffset();

    final UnsafeBuffer entries = new UnsafeBuffer(new byte[BYTES_MAX]);
    int bytes;
    /** The number before that of the first entry. */
    long base;
    long last;

    boolean hasRoom(final int length)
    {
        return length <= DatagramFormat.MESSAGE_BYTES_MAX && bytes + LENGTH_BYTES + length <= BYTES_MAX;
    }

    /** Adds the next message. A state replaces an earlier value of its key, unless that is at or before a number. */
    void add(final DirectBuffer buffer, final int offset, final int length, final long keptUpTo)
    {
        final int added = bytes;
        entries.putShort(added, (short)length, LITTLE_ENDIAN);
        entries.putBytes(added + LENGTH_BYTES, buffer, offset, length);
        bytes += LENGTH_BYTES + length;
        last++;
        for (int at = isState(added) ? offsetAfter(keptUpTo) : added; at < added; at += entryBytesAt(entries, at))
        {
            if (isState(at) && fieldOf(at, INSTANCE) == fieldOf(added, INSTANCE) && keyOf(at) == keyOf(added) &&
                fieldOf(at, SEQ) < fieldOf(added, SEQ))
            {
                empty(at);
                return;
            }
        }
    }

    /** The successor of the state takes its predecessor, so that the player can still acknowledge all states. */
    private void empty(final int state)
    {
        final int next = state + entryBytesAt(entries, state);
        for (int at = next; at < bytes; at += entryBytesAt(entries, at))
        {
            if (isState(at) && fieldOf(at, PREVIOUS) == fieldOf(state, SEQ))
            {
                entries.putLong(at + LENGTH_BYTES + PREVIOUS, fieldOf(state, PREVIOUS), LITTLE_ENDIAN);
            }
        }
        entries.putShort(state, (short)0);
        cut(state + LENGTH_BYTES, next);
    }

    /** Removes the entries up to a number, which may be after the last. */
    void removeUpTo(final long number)
    {
        if (number > base)
        {
            cut(0, offsetAfter(number));
            base = number;
            last = Math.max(last, number);
        }
    }

    /** Returns the offset of the first entry with a higher number, or the end. */
    int offsetAfter(final long number)
    {
        int at = 0;
        for (long passed = base; passed < number && at < bytes; passed++)
        {
            at += entryBytesAt(entries, at);
        }
        return at;
    }

    private void cut(final int from, final int to)
    {
        System.arraycopy(entries.byteArray(), to, entries.byteArray(), from, bytes - to);
        bytes -= to - from;
    }

    private boolean isState(final int entry)
    {
        return entryBytesAt(entries, entry) > LENGTH_BYTES + KEY &&
            FrameSchema.templateId(entries, entry + LENGTH_BYTES) == StateDecoder.TEMPLATE_ID;
    }

    private long fieldOf(final int entry, final int field)
    {
        return entries.getLong(entry + LENGTH_BYTES + field, LITTLE_ENDIAN);
    }

    private byte keyOf(final int entry)
    {
        return entries.getByte(entry + LENGTH_BYTES + KEY);
    }
}
