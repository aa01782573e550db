package io.muster.failover.fault.process;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills some masters at once, and restarts them. Without a majority there is no leader until they are back. */
public final class KillMasters implements Fault
{
    private static final long DOWN_MS = 1_000;
    private static final long MINUTE_MS = 60_000;

    private final String name;
    private final String sentence;
    private final boolean isLeaderKilled;
    /** Of three masters. A larger cluster loses the same share. */
    private final int followersKilled;
    private long downMs = DOWN_MS;

    private KillMasters(
        final String name, final String sentence, final boolean isLeaderKilled, final int followersKilled)
    {
        this.name = name;
        this.sentence = sentence;
        this.isLeaderKilled = isLeaderKilled;
        this.followersKilled = followersKilled;
    }

    public static KillMasters leader()
    {
        return new KillMasters("leader-kill", "SIGKILL of the leader", true, 0);
    }

    public static KillMasters follower()
    {
        return new KillMasters("follower-kill", "SIGKILL of a follower", false, 1);
    }

    public static KillMasters majority()
    {
        return new KillMasters("majority-kill", "SIGKILL of the leader and a follower at once", true, 1);
    }

    public static KillMasters all()
    {
        return new KillMasters("all-kill", "SIGKILL of all masters at once", true, 2);
    }

    public static KillMasters allForAMinute()
    {
        final KillMasters fault = new KillMasters("masters-away", "all masters gone for a minute", true, 2);
        fault.downMs = MINUTE_MS;
        return fault;
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        players.timeoutNs += TimeUnit.MILLISECONDS.toNanos(downMs);
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return sentence;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final List<LocalNode> followers = cluster.others(leader);
        final List<LocalNode> killed = new ArrayList<>(followers.subList(0, followersKilled * followers.size() / 2));
        if (isLeaderKilled)
        {
            killed.add(leader);
        }
        final LocalNode[] nodes = killed.toArray(LocalNode[]::new);

        cluster.kill(nodes);
        IneffectiveFaultException.unless(Arrays.stream(nodes).noneMatch(LocalNode::isAlive),
            "a killed process is still running");
        if (isLeaderKilled && followersKilled == 0)
        {
            cluster.awaitLeaderOtherThan(leader);
        }
        else
        {
            Await.delay(downMs);
        }
        cluster.restart(nodes);
        return killed + " killed";
    }
}
