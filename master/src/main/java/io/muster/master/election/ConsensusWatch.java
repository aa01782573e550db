package io.muster.master.election;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Detects a replica that waits forever while it joins a leader. If the leader changes at that moment, the service waits
 * for the log of the previous leader, and the consensus module waits for the service. Aeron has no timeout for either.
 * <p>
 * The consensus module's thread reports its duty cycles, and the service's thread checks them.
 */
public final class ConsensusWatch
{
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(60);

    private volatile long cycles;
    private long cyclesSeen;
    private long positionSeen;
    private long progressNs;

    /** Returns a listener for the duty cycles of the consensus module that passes them on to another one. */
    public LongConsumer before(final LongConsumer next)
    {
        return (nowMs) ->
        {
            // Only this thread writes it.
            cycles = cycles + 1;
            next.accept(nowMs);
        };
    }

    /**
     * True if neither the consensus module nor the service has made progress for a minute. Before the first duty cycle
     * the consensus module replays its log, which may take any time.
     *
     * @param appliedPosition of the service.
     */
    public boolean isStuck(final long appliedPosition, final long nowNs)
    {
        final long current = cycles;
        if (current == 0 || current != cyclesSeen || appliedPosition != positionSeen)
        {
            cyclesSeen = current;
            positionSeen = appliedPosition;
            progressNs = nowNs;
        }
        return nowNs - progressNs >= STUCK_NS;
    }
}
