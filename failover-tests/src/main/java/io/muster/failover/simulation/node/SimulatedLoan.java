package io.muster.failover.simulation.node;

import io.muster.session.loan.Loan;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayDeque;
import java.util.Deque;

/** A connection during one loan, with the frames that wait in its socket. */
final class SimulatedLoan
{
    final SimulatedConnection connection;
    final SeatRoute route;
    final long seatEventSeq;
    /** Frames of the player, each from {@code InboundRing.FRAME_OFFSET} to the end of its buffer. */
    final Deque<MutableDirectBuffer> unread = new ArrayDeque<>();
    /** Frames of the worker that the socket has not accepted yet. */
    final Deque<DirectBuffer> unwritten = new ArrayDeque<>();
    Loan<SimulatedLoan> loan;
    boolean isUsed;
    boolean isGivenBack;

    SimulatedLoan(final SimulatedConnection connection, final SeatRoute route, final long seatEventSeq)
    {
        this.connection = connection;
        this.route = route;
        this.seatEventSeq = seatEventSeq;
    }

    /** True until the gateway takes the connection back. */
    boolean isCurrent()
    {
        return connection.lent == this;
    }
}
