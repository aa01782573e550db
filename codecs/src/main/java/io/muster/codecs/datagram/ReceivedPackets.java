package io.muster.codecs.datagram;

/** The numbers of the datagrams that have arrived: rejects a repeated datagram, and measures the loss. */
final class ReceivedPackets
{
    /** The weight of one datagram in the average. */
    private static final double WEIGHT = 1.0 / 32;
    /** A longer gap is an outage, which says nothing about the loss after it. */
    private static final int GAP_MAX = 4;

    int highest;
    long lostTotal;
    double loss;
    /** The bit n stands for the datagram n before the highest. */
    private long seen = 1;

    /** Returns false for a datagram that has arrived before, or that is too old to know. */
    boolean add(final int packet)
    {
        if (packet > highest)
        {
            final int distance = packet - highest;
            for (int lost = 0; lost < Math.min(distance - 1, GAP_MAX); lost++)
            {
                loss += (1 - loss) * WEIGHT;
            }
            lostTotal += distance - 1;
            loss -= loss * WEIGHT;
            seen = distance < Long.SIZE ? seen << distance | 1 : 1;
            highest = packet;
            return true;
        }
        final boolean isNew = packet > 0 && highest - packet < Long.SIZE && (seen >>> highest - packet & 1) == 0;
        seen |= isNew ? 1L << highest - packet : 0;
        return isNew;
    }
}
