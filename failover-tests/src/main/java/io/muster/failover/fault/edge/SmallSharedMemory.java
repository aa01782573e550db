package io.muster.failover.fault.edge;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;

import java.util.List;
import java.util.Set;

/**
 * Adds game nodes to a cluster whose session and game nodes have 64 MiB of shared memory each, as in a container. The
 * session nodes have no space for the streams of all of them, and must keep those that they have.
 */
public final class SmallSharedMemory implements Fault
{
    private static final int GAME_NODES = 12;
    private static final long REFUSED_MS = 30_000;
    private static final long LASTS_MS = 10_000;

    @Override
    public String name()
    {
        return "edge-small-shm";
    }

    @Override
    public String description()
    {
        return GAME_NODES + " more game nodes, but session nodes with 64 MiB of shared memory";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.SMALL_SHARED_MEMORY);
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: " + ErrorCode.STREAM_REFUSED.code() + " .*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        try (AdditionalGameNodes nodes = new AdditionalGameNodes(cluster.processes(), GAME_NODES))
        {
            nodes.start();
            for (final LocalNode session : cluster.sessions())
            {
                IneffectiveFaultException.unless(Await.within(REFUSED_MS, () -> hasRefused(session)),
                    session + " has space for the streams of " + GAME_NODES + " more game nodes");
            }
            Await.delay(LASTS_MS);
        }
        return GAME_NODES + " game nodes registered; no session node had space for the streams of all of them";
    }

    /** At its start each node reports for how many others it has space. The next report is a refusal. */
    private static boolean hasRefused(final LocalNode session)
    {
        return session.logText().contains(ErrorCode.STREAM_REFUSED.code() + " no space in ");
    }
}
