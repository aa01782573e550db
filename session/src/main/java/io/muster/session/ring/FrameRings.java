package io.muster.session.ring;

/**
 * The rings between the gateway's event loops and the session agent, in both directions.
 *
 * @param inbound  messages from players.
 * @param outbound messages to players.
 */
public record FrameRings(InboundRing inbound, OutboundRings outbound)
{
    private static final int INBOUND_BYTES = 1 << 18;
    private static final int OUTBOUND_BYTES = 1 << 20;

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
