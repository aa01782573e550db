package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.leader.LeaderChangeRequest;

import java.util.List;

/** Changes the leader at an operator's request, while players play. No process stops. */
public final class ChangeLeader implements Fault
{
    private final boolean isPromotion;
    private int injections;

    private ChangeLeader(final boolean isPromotion)
    {
        this.isPromotion = isPromotion;
    }

    public static ChangeLeader promotion()
    {
        return new ChangeLeader(true);
    }

    public static ChangeLeader demotion()
    {
        return new ChangeLeader(false);
    }

    @Override
    public String name()
    {
        return isPromotion ? "promote-under-load" : "demote";
    }

    @Override
    public String description()
    {
        return isPromotion ? "an operator makes a follower the leader" : "an operator makes any follower the leader";
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final List<LocalNode> followers = cluster.others(leader);
        final LocalNode named = isPromotion ? followers.get(injections++ % followers.size()) : leader;
        final LeaderChangeRequest request = isPromotion ?
            LeaderChangeRequest.promote(cluster.processes(), named, "drill") :
            LeaderChangeRequest.demote(cluster.processes(), named, "drill");
        cluster.notifyPlayers();
        request.begin();
        final String next = request.awaitLeader();
        IneffectiveFaultException.unless(next.equals(named.name()) == isPromotion, next + " leads");
        return leader + " replaced by " + next;
    }
}
