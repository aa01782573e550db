package io.muster.codecs.match;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TicketAttributesDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Computes the points by which tickets are routed. The upper half of a point is the key of the ticket, such as its
 * rating. The lower half is a hash of its user, so that a range can be split even if all keys are equal.
 */
public final class TicketPoints
{
    private final TicketAttributesDecoder decoder = new TicketAttributesDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);

    public static long of(final double key, final long userId)
    {
        return lowestOf(key) | TextHash.mix(userId) >>> Integer.SIZE;
    }

    /** Returns the lowest point with a key. */
    public static long lowestOf(final double key)
    {
        return (long)sortable(Float.floatToIntBits((float)key + 0.0f)) << Integer.SIZE;
    }

    /** Returns the key of a point, with the precision of a float. */
    public static float keyOf(final long point)
    {
        return Float.intBitsToFloat(sortable((int)(point >> Integer.SIZE)));
    }

    private static int sortable(final int bits)
    {
        return bits ^ bits >> Integer.SIZE - 1 & Integer.MAX_VALUE;
    }

    /**
     * Returns the key that checked attributes name, or 0. This is a guess, since the rules may supply another one.
     * Allocates nothing.
     */
    public double guessKey(final DirectBuffer attributes, final long keyName)
    {
        final TicketAttributesDecoder.AttributesDecoder group = decoder.wrapAndApplyHeader(attributes, 0, header)
            .attributes();
        while (group.hasNext())
        {
            double number = 0;
            final TicketAttributesDecoder.AttributesDecoder.ValuesDecoder values = group.next().values();
            while (values.hasNext())
            {
                number = values.next().number();
                values.skipText();
            }
            group.wrapName(name);
            if (TextHash.of(name) == keyName)
            {
                return number;
            }
        }
        return 0;
    }
}
