package io.muster.session.ring;

import io.muster.session.limit.SpareConnections;
import io.muster.session.loan.SocketLoans;
import io.muster.session.overload.Overload;

/**
 * The rings between the gateway's event loops and the session agent, in both directions.
 *
 * @param inbound  messages from players.
 * @param outbound messages to players.
 * @param overload of the event loops.
 * @param spare    connections that the event loops accept above their limit.
 * @param loans    of sockets to the workers of this process.
 */
public record FrameRings(
    InboundRing inbound, OutboundRings outbound, Overload overload, SpareConnections spare, SocketLoans<?> loans)
{
    private static final int INBOUND_BYTES = 1 << 18;
    private static final int OUTBOUND_BYTES = 1 << 20;

    /** Creates the rings of event loops that are never late, and lend no sockets. */
    public FrameRings(final InboundRing inbound, final OutboundRings outbound)
    {
        this(inbound, outbound, new Overload(false), new SpareConnections(), SocketLoans.none());
    }

    /**
     * Returns rings for a simulation or a test without sockets, in which one thread is both agent and event loop. The
     * listener is called at the end of each duty cycle of the agent.
     */
    public static FrameRings ofOneThread(final OutboundListener players)
    {
        final OutboundRing ring = new OutboundRing(OUTBOUND_BYTES);
        final EventLoopWaker waker = new EventLoopWaker(Runnable::run, () -> ring.drain(players, Integer.MAX_VALUE));
        return new FrameRings(
            new InboundRing(INBOUND_BYTES), new OutboundRings(new OutboundRing[]{ ring },
                new EventLoopWaker[]{ waker }));
    }
}
