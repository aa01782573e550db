package io.muster.game.journal;

import org.agrona.DirectBuffer;

import java.util.Locale;

/** Compares two byte sequences. */
final class ByteComparison
{
    private ByteComparison()
    {
    }

    /** @return the first offset at which they differ, the shorter length if one is a prefix of the other, or -1. */
    static int firstDifference(final DirectBuffer live, final DirectBuffer replayed)
    {
        final int common = Math.min(live.capacity(), replayed.capacity());
        for (int i = 0; i < common; i++)
        {
            if (live.getByte(i) != replayed.getByte(i))
            {
                return i;
            }
        }
        return live.capacity() == replayed.capacity() ? -1 : common;
    }

    /** Describes the difference at an offset. */
    static String difference(final int offset, final DirectBuffer live, final DirectBuffer replayed)
    {
        if (offset >= live.capacity() || offset >= replayed.capacity())
        {
            return "live: " + live.capacity() + " bytes, replay: " + replayed.capacity() + " bytes";
        }
        return String.format(Locale.ROOT,
            "byte %d, live: %02x, replay: %02x", offset, live.getByte(offset), replayed.getByte(offset));
    }
}
