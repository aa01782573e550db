package io.muster.session.loan;

import io.muster.session.frame.PlayFrames;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The seat for which the agent lets a socket be lent. */
public record LoanTerms(long instanceId, long userId, int attachment, long seatEventSeq)
    implements PlayFrames.SeatNumbers
{
    /** The length of the terms in a ring. */
    public static final int BYTES = 4 * Long.BYTES;

    public static void write(final PlayFrames.SeatNumbers seat, final MutableDirectBuffer ring, final int at)
    {
        ring.putLong(at, seat.instanceId());
        ring.putLong(at + Long.BYTES, seat.userId());
        ring.putInt(at + 2 * Long.BYTES, seat.attachment());
        ring.putLong(at + 3 * Long.BYTES, seat.seatEventSeq());
    }

    public static LoanTerms read(final DirectBuffer ring, final int at)
    {
        return new LoanTerms(ring.getLong(at), ring.getLong(at + Long.BYTES), ring.getInt(at + 2 * Long.BYTES),
            ring.getLong(at + 3 * Long.BYTES));
    }
}
