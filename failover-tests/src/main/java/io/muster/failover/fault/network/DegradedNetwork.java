package io.muster.failover.fault.network;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.NetworkEmulator;
import io.muster.node.Await;

import java.util.Set;

/** Loses, delays, reorders and duplicates packets between all nodes for some seconds. */
public final class DegradedNetwork implements Fault
{
    private static final long LASTS_MS = 8_000;
    private static final int LOST = 1;
    private static final int DUPLICATED = 2;
    private static final int LATE = 4;

    @Override
    public String name()
    {
        return "weather";
    }

    @Override
    public String description()
    {
        return "2 % of all packets between nodes lost, 1 % duplicated, all 2 to 5 ms late, 1 % of them 20 ms more";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES, FaultRequirement.PYTHON);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final NetworkEmulator emulator = cluster.network().emulator();
        final long[] before = emulator.counts();
        cluster.notifyPlayers();
        emulator.set("loss=0.02 duplicate=0.01 delay=2 jitter=3 late=0.01");
        Await.delay(LASTS_MS);
        emulator.clear();
        final long[] after = emulator.counts();
        final long lost = after[LOST] - before[LOST];
        final long twice = after[DUPLICATED] - before[DUPLICATED];
        final long late = after[LATE] - before[LATE];
        IneffectiveFaultException.unless(lost > 0 && twice > 0 && late > 0,
            "no packet was lost, duplicated or reordered");
        return lost + " packets lost, " + twice + " duplicated, " + late + " late, of " + (after[0] - before[0]) +
            ", seed " + emulator.seed();
    }
}
