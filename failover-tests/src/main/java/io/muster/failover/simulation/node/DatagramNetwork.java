package io.muster.failover.simulation.node;

import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulationScheduler;

/** Loses, duplicates and reorders the datagrams of all players, and now and then blocks them all. */
public final class DatagramNetwork
{
    private static final long MS = 1_000_000L;
    private static final int LOST_PER_MILLE = 100;
    private static final int DUPLICATED_PER_MILLE = 50;

    /** The messages that a datagram brought before the connection did. */
    public long messages;
    public long blocks;

    private final SimulationScheduler schedule;
    private final SeededRandom random;
    private long blockNs;
    private long openNs;

    public DatagramNetwork(final SimulationScheduler schedule, final SeededRandom random)
    {
        this.schedule = schedule;
        this.random = random;
        blockNs = random.between(1_000 * MS, 5_000 * MS);
    }

    void carry(final Runnable arrival)
    {
        if (schedule.nowNs() >= blockNs)
        {
            blocks++;
            openNs = schedule.nowNs() + random.between(100 * MS, 1_000 * MS);
            blockNs = openNs + random.between(1_000 * MS, 8_000 * MS);
        }
        final int copies = schedule.nowNs() < openNs || random.perMille(LOST_PER_MILLE) ? 0 :
            random.perMille(DUPLICATED_PER_MILLE) ? 2 : 1;
        for (int i = 0; i < copies; i++)
        {
            schedule.schedule(random.between(0, 20 * MS), arrival);
        }
    }
}
