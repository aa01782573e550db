package io.muster.failover.fault.overload;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Kills the leader while busy threads take nearly all processor time. The next leaders must last. */
public final class StarvedMachine implements Fault
{
    private static final int THREADS_PER_CORE = 40;
    private static final long STARVED_MS = 45_000;
    /** After so many attempts the timeouts of an election are the longest. */
    private static final int TERMS_MAX = 6;

    @Override
    public String name()
    {
        return "masters-starved";
    }

    @Override
    public String description()
    {
        return "SIGKILL of the leader while " + THREADS_PER_CORE + " busy threads compete for each core";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final long firstTerm = cluster.counter(leader, NodeStatus.TERM);
        final ExecutorService threads = Executors.newCachedThreadPool();
        try
        {
            for (int i = 0; i < THREADS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++)
            {
                threads.execute(StarvedMachine::spin);
            }
            cluster.kill(leader);
            Await.delay(STARVED_MS);
        }
        finally
        {
            threads.shutdownNow();
        }
        final long terms = cluster.counter(cluster.awaitLeaderOtherThan(leader), NodeStatus.TERM) - firstTerm;
        cluster.restart(leader);
        if (terms > TERMS_MAX)
        {
            cluster.addMissedBound("the masters needed " + terms + " terms");
        }
        return leader + " killed; terms until a leader lasted: " + terms;
    }

    private static void spin()
    {
        while (!Thread.interrupted())
        {
            Thread.onSpinWait();
        }
    }
}
