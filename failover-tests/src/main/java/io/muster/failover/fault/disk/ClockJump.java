package io.muster.failover.fault.disk;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.Interposer;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Set;

/**
 * Sets wall clocks wrong. First the leader's clock jumps while it runs. Then a master that was restarted with its clock
 * a day ahead leads, and crashes. Aeron's clocks count from the start of a process, so only the second reaches the log.
 */
public final class ClockJump implements Fault
{
    private static final int ELECTIONS_MAX = 10;
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long SHIFT_MS = 2_000;
    /** A follower compares its clock with the time of the log for a second before it knows the difference. */
    private static final long FOLLOWS_MS = 3_000;
    private static final long WARNING_MAX_MS = 10_000;
    /** Several times the lease of a node. */
    private static final long EXPIRY_MAX_MS = 20_000;

    @Override
    public String name()
    {
        return "clock-jump";
    }

    @Override
    public String description()
    {
        return "the leader's wall clock jumps by hours; then a master whose clock is a day ahead leads, and crashes";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.COMPILER);
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: " + ErrorCode.CLOCK_DIFFERS.code() + " .*");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        final Interposer interposer = cluster.interposer();
        final long before = interposer.alteredCalls(leader);
        for (final long ms : new long[]{HOUR_MS, -HOUR_MS, 0})
        {
            cluster.notifyPlayers();
            interposer.shiftClock(leader, ms);
            Await.delay(SHIFT_MS);
        }
        final long hits = interposer.alteredCalls(leader) - before;
        IneffectiveFaultException.unless(hits > 0, leader + " did not read its clock");
        cluster.restartIfStopped(leader);
        final LocalNode ahead = restartADayAhead(cluster);
        final long warnings = cluster.errors(ahead, ErrorCode.CLOCK_DIFFERS);
        elect(cluster, ahead);
        if (!Await.within(WARNING_MAX_MS, () -> cluster.errors(ahead, ErrorCode.CLOCK_DIFFERS) > warnings))
        {
            cluster.addViolation(ahead + " leads with a clock a day ahead, and logs no warning");
        }
        cluster.kill(ahead);
        interposer.shiftClock(ahead, 0);
        cluster.awaitLeaderOtherThan(ahead);
        cluster.restart(ahead);
        checkThatLeasesExpire(cluster);
        return leader + " read a wrong clock " + hits + " times, and " + ahead + " led a day ahead";
    }

    private static LocalNode restartADayAhead(final FaultyCluster cluster)
    {
        final LocalNode follower = cluster.others(cluster.awaitLeader()).get(0);
        cluster.kill(follower);
        cluster.interposer().shiftClock(follower, DAY_MS);
        cluster.restart(follower);
        cluster.awaitAllHealthy();
        Await.delay(FOLLOWS_MS);
        return follower;
    }

    /** Kills leaders until the given master is elected. Each of the two survivors has the same chance. */
    private static void elect(final FaultyCluster cluster, final LocalNode master)
    {
        LocalNode leader = cluster.awaitLeader();
        for (int i = 0; i < ELECTIONS_MAX && !leader.equals(master); i++)
        {
            cluster.kill(leader);
            final LocalNode next = cluster.awaitLeaderOtherThan(leader);
            cluster.restart(leader);
            cluster.awaitAllHealthy();
            leader = next;
        }
        IneffectiveFaultException.unless(leader.equals(master), master + " was never elected");
    }

    /** Checks that the time of the log passes although its timestamps are a day behind earlier ones. */
    private static void checkThatLeasesExpire(final FaultyCluster cluster)
    {
        cluster.awaitAllHealthy();
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode game = cluster.processes().nodes(ProcessKind.GAME).get(0);
        final long nodes = cluster.counter(leader, NodeStatus.NODES);
        cluster.kill(game);
        if (!Await.within(EXPIRY_MAX_MS, () -> cluster.counter(leader, NodeStatus.NODES) == nodes - 1))
        {
            cluster.addViolation("the lease of " + game +
                " does not expire after a leader whose clock was a day ahead");
        }
        cluster.restart(game);
    }
}
