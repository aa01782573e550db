package io.muster.codecs.match;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/** Converts between the ascending ids of the accounts that a player has blocked and the field {@code blocked}. */
public final class BlockedIds
{
    /** The ids of a player without blocks. */
    public static final long[] NONE = {};

    private BlockedIds()
    {
    }

    /** Writes ids from index 0, and returns their length in bytes. */
    public static int put(final MutableDirectBuffer field, final long[] ids)
    {
        for (int i = 0; i < ids.length; i++)
        {
            field.putLong(i * Long.BYTES, ids[i], ByteOrder.LITTLE_ENDIAN);
        }
        return ids.length * Long.BYTES;
    }

    /** Returns the ids of a whole buffer. Allocates nothing if there are none, or if they equal the known ids. */
    public static long[] read(final DirectBuffer field, final long[] known)
    {
        final int count = field.capacity() / Long.BYTES;
        boolean isKnown = count == known.length;
        for (int i = 0; isKnown && i < count; i++)
        {
            isKnown = known[i] == idAt(field, i);
        }
        if (isKnown || count == 0)
        {
            return isKnown ? known : NONE;
        }

        final long[] ids = new long[count];
        for (int i = 0; i < count; i++)
        {
            ids[i] = idAt(field, i);
        }
        return ids;
    }

    private static long idAt(final DirectBuffer field, final int index)
    {
        return field.getLong(index * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }
}
