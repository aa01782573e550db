package io.muster.session.ring;

import io.muster.codecs.RefusalCode;
import io.muster.session.frame.PlayFrames;
import io.muster.session.loan.LoanTerms;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Sends messages from the agent to players: one ring for each event loop, and one wake-up for each loop and cycle.
 * Owned by the agent's thread.
 * <p>
 * Usage: {@link #claim} space, write the message into {@link #buffer} at the returned index, and {@link #commit}; call
 * {@link #wake} at the end of the cycle.
 */
public final class OutboundRings
{
    private final OutboundRing[] rings;
    private final EventLoopWaker[] wakers;
    private final boolean[] isWritten;
    private OutboundRing claimed;
    private int claimedIndex;

    public OutboundRings(final OutboundRing[] rings, final EventLoopWaker[] wakers)
    {
        this.rings = rings;
        this.wakers = wakers;
        isWritten = new boolean[rings.length];
    }

    /**
     * Claims space for a message to a connection.
     *
     * @return the index for the message, or 0 if the ring of the event loop is full.
     */
    public int claim(final long connectionId, final int length)
    {
        return claim(OutboundRing.FRAME, connectionId, length);
    }

    /**
     * Claims space for a message that is sent again if it is lost. A quarter of the ring is reserved for the others, so
     * that an overloaded node delays outputs and does not disconnect players.
     *
     * @return the index for the message, or 0 if it must be dropped.
     */
    public int claimDroppable(final long connectionId, final int length)
    {
        return rings[ConnectionIds.loopOf(connectionId)].isNearlyFull() ? 0 : claim(connectionId, length);
    }

    /** False while an event loop is so far behind that further packets of game nodes must wait. */
    public boolean hasRoom()
    {
        for (final OutboundRing ring : rings)
        {
            if (!ring.hasRoom())
            {
                return false;
            }
        }
        return true;
    }

    /** Returns the buffer for the claimed message. */
    public MutableDirectBuffer buffer()
    {
        return claimed.buffer();
    }

    /** Completes the claimed message. */
    public void commit()
    {
        claimed.commit(claimedIndex);
    }

    /**
     * Sends {@code Closing} to a connection after all earlier messages, and closes it. {@link InboundListener#onClosed}
     * is not called for it.
     *
     * @param text replaces the standard sentence unless it is empty.
     * @return false if the ring of the event loop is full; retry it.
     */
    public boolean close(final long connectionId, final RefusalCode code, final DirectBuffer text)
    {
        final int index = claim(OutboundRing.CLOSE, connectionId, Integer.BYTES + text.capacity());
        if (index == 0)
        {
            return false;
        }
        buffer().putInt(index, code.value());
        buffer().putBytes(index + Integer.BYTES, text, 0, text.capacity());
        commit();
        return true;
    }

    /** Asks the event loop to lend a socket after all earlier messages, unless its ring is full. */
    public void lend(final long connectionId, final PlayFrames.SeatNumbers seat)
    {
        final int index = claim(OutboundRing.LEND, connectionId, LoanTerms.BYTES);
        if (index > 0)
        {
            LoanTerms.write(seat, buffer(), index);
            commit();
        }
    }

    /** Wakes the event loops whose rings were written. Called once a cycle. */
    public int wake()
    {
        int woken = 0;
        for (int i = 0; i < isWritten.length; i++)
        {
            if (isWritten[i])
            {
                isWritten[i] = false;
                wakers[i].wake();
                woken++;
            }
        }
        return woken;
    }

    private int claim(final int type, final long connectionId, final int length)
    {
        final int loop = ConnectionIds.loopOf(connectionId);
        claimed = rings[loop];
        claimedIndex = claimed.claim(type, connectionId, length);
        isWritten[loop] = true;
        return claimedIndex;
    }
}
