package io.muster.failover.simulation.fault;

import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.runtime.SimulationScheduler;

/**
 * The sequence of faults in which a leader that ignores terms commits entries that only it has: a leader is isolated,
 * appends more entries, and is killed. It restarts so that the next leader receives the length of its log, but cannot
 * reach it or the third member. Then that leader is killed.
 */
final class StaleTermScenario
{
    private static final long MS = 1_000_000L;
    private static final long CUT_OFF_NS = 900 * MS;
    private static final long ELECTION_NS = 2_500 * MS;
    private static final long LOOK_NS = 10 * MS;
    private static final long BLIND_NS = 500 * MS;

    private final SimulationScheduler schedule;
    private final SimulatedCluster cluster;
    private boolean isRunning;
    private boolean isOver;

    StaleTermScenario(final SimulationScheduler schedule, final SimulatedCluster cluster)
    {
        this.schedule = schedule;
        this.cluster = cluster;
    }

    /** @return false if there is no leader, or the sequence is already running. */
    boolean begin()
    {
        final SimulatedMember stale = cluster.leader();
        if (stale == null || isRunning)
        {
            return false;
        }
        isRunning = true;
        cut(stale, null);
        then(CUT_OFF_NS, () ->
        {
            stale.kill();
            awaitLeader(stale, schedule.nowNs() + ELECTION_NS);
        });
        return true;
    }

    boolean isRunning()
    {
        return isRunning;
    }

    /** Must notice the next leader at once, before its log becomes the longer one. */
    private void awaitLeader(final SimulatedMember stale, final long deadlineNs)
    {
        final SimulatedMember leader = cluster.leader();
        if (leader != null && leader != stale)
        {
            isolateLeader(stale, leader);
        }
        else if (schedule.nowNs() > deadlineNs)
        {
            finish();
        }
        else
        {
            then(LOOK_NS, () -> awaitLeader(stale, deadlineNs));
        }
    }

    private void isolateLeader(final SimulatedMember stale, final SimulatedMember leader)
    {
        cut(leader, stale);
        cluster.network().reconnect(stale.address(), leader.address());
        cluster.restart(stale);
        then(BLIND_NS, () ->
        {
            leader.kill();
            cluster.restartLater(leader);
            finish();
        });
    }

    /** Isolates a member, which still receives from one of the others. */
    private void cut(final SimulatedMember member, final SimulatedMember allowedSender)
    {
        for (final SimulatedMember other : cluster.members())
        {
            if (other != member)
            {
                cluster.network().disconnect(member.address(), other.address());
                if (other != allowedSender)
                {
                    cluster.network().disconnect(other.address(), member.address());
                }
            }
        }
    }

    private void finish()
    {
        isRunning = false;
        cluster.network().reconnectAll();
        cluster.members().forEach(cluster::restart);
    }

    private void then(final long delayNs, final Runnable step)
    {
        schedule.schedule(delayNs, () ->
        {
            if (!isOver)
            {
                step.run();
            }
        });
    }

    void end()
    {
        isOver = true;
    }
}
