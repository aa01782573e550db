package io.muster.bots.match;

import org.HdrHistogram.Histogram;

/** The outcomes of the tickets of all simulated players. */
public final class TicketCounts
{
    public long submitted;
    public long matched;
    public long cancelled;
    public long timedOut;
    /** Tickets that no match node confirmed for a long time, or that lost their age. */
    public long lost;
    /** Seats for a ticket that had already ended. */
    public long twice;
    public final Histogram waitsMs = new Histogram(2);
}
