package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.leader.LeaderChangeRequest;

/** Kills a master at the moment at which it shall become the leader. Another one must lead as soon as after a crash. */
public final class KillPromotedMaster implements Fault
{
    private int injections;

    @Override
    public String name()
    {
        return "target-dies-in-handover";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a master that an operator has just promoted";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode target = cluster.others(leader).get(injections++ % 2);
        LeaderChangeRequest.promote(cluster.processes(), target, "drill").begin();
        cluster.kill(target);
        IneffectiveFaultException.unless(!target.isAlive(), target + " is still running");
        final LocalNode next = cluster.awaitLeaderOtherThan(target);
        cluster.restart(target);
        return target + " promoted and killed, " + next + " leads";
    }
}
