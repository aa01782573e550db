package io.muster.failover.simulation.player;

import io.muster.failover.simulation.node.SimulatedConnection;

/**
 * Acknowledges the master's messages to a player. Some players do so at once, others up to seconds later; until then
 * their next requests carry the acknowledgement.
 */
final class EventAcks
{
    private static final long DELAY_NS = 1_000_000_000L;
    private static final int DELAYS = 4;

    private final PlayerFrameWriter writer;
    private final long delayNs;
    private long dueNs;
    private boolean isDue;

    /** @param player the number that determines the delay. */
    EventAcks(final PlayerFrameWriter writer, final int player)
    {
        this.writer = writer;
        delayNs = player % DELAYS * DELAY_NS;
    }

    void onEvent(final long nowNs)
    {
        dueNs = isDue ? dueNs : nowNs + delayNs;
        isDue = true;
    }

    /** Sends an acknowledgement that is due. */
    void send(final SimulatedConnection connection, final long eventSeq, final long nowNs)
    {
        if (isDue && nowNs >= dueNs)
        {
            isDue = !writer.eventAck(connection, eventSeq);
        }
    }
}
