package io.muster.failover.fault.network;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The sequence of restarts in which Aeron Cluster loses committed entries:
 * <ol>
 * <li>A leader is isolated, appends a long tail that no other member has, and is killed.
 * <li>Another member leads, with the third as its follower.
 * <li>The old leader restarts, with a long log of an old term. The new leader loses its link to the third member,
 * receives the old one's position, counts it towards a majority, and commits alone.
 * <li>The new leader is killed, and the third member, which has none of these entries, leads.
 * </ol>
 * At most one process is down at a time. With witnesses, none of the lost entries was acknowledged; with {@code
 * master.witness=false} they were. Among five masters, one follower stays with the new leader, and is killed with it.
 */
public final class StaleTerm implements Fault
{
    private static final String COMMIT = "commit_position";
    private static final int TAIL_BYTES_MIN = 2 << 20;
    private static final int TAIL_BYTES = 8 << 20;
    private static final long CALM_MS = 1_000;
    private static final long START_MS = 60_000;
    private static final long CANVASS_MS = 5_000;
    private static final long STALL_MS = 600;
    private static final long COMMIT_MS = 4_000;
    private static final long REPORT_MS = 300;

    private final boolean isCut;

    /** @param isCut true if the new leader is only isolated, and returns with entries applied that the log lacks. */
    public StaleTerm(final boolean isCut)
    {
        this.isCut = isCut;
    }

    @Override
    public String name()
    {
        return isCut ? "stale-term-cut" : "stale-term";
    }

    @Override
    public String description()
    {
        return isCut ? "as stale-term, but the leader that has committed alone keeps running" :
            "a stale log of an old term counts towards a majority: Aeron alone loses committed entries";
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return Set.of(FaultRequirement.NAMESPACES);
    }

    /** The master that commits alone has other results than the next leader. */
    @Override
    public boolean mayDiverge()
    {
        return true;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return isCut ? List.of("muster: .*M0146 .*", ".*DivergenceException.*|\\s+at .*") : List.of();
    }

    /** The leader must keep leading after it has lost the others: first to append its tail, then to commit. */
    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.MASTER, "master.leaderTimeout", "5s").with(ProcessKind.MASTER, "master.canvassTimeout",
            "12s");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode stale = cluster.awaitLeader();
        try
        {
            leaveTail(cluster, stale);
            final LocalNode leader = cluster.awaitLeaderAmong(cluster.others(stale));
            final List<LocalNode> followers = cluster.others(stale).stream().filter((node) -> node != leader).toList();
            final List<LocalNode> cut = followers.subList(0, cluster.masters().size() / 2);
            final LocalNode[] minority =
                cluster.others(stale).stream().filter((node) -> !cut.contains(node)).toArray(LocalNode[]::new);
            Await.delay(CALM_MS);
            cluster.restart(stale);
            IneffectiveFaultException.unless(
                Await.within(START_MS, () -> cluster.processes().probe(stale, "/startedz")), stale + " did not start");
            Await.delay(CANVASS_MS);

            cluster.notifyPlayers();
            cluster.network().isolate(leader, cut);
            Await.delay(STALL_MS);
            final long before = cluster.counter(leader, COMMIT);
            // The stale member must not receive the leader's requests, or it soon has the entries it is counted for.
            cluster.network().blockRequests(leader, stale);
            cluster.network().reconnect(stale, leader);
            final boolean committed = Await.within(COMMIT_MS, () -> cluster.counter(leader, COMMIT) > before);
            Await.delay(REPORT_MS);
            final long after = cluster.counter(leader, COMMIT);
            final List<LocalNode> majority = Stream.concat(cut.stream(), Stream.of(stale)).toList();
            separate(cluster, minority, majority);
            IneffectiveFaultException.unless(committed, leader + " did not commit without a majority");
            cluster.awaitLeaderAmong(majority);
            cluster.network().heal();
            if (!Await.within(START_MS, () -> Stream.of(minority).noneMatch(LocalNode::isAlive)))
            {
                cluster.addViolation("a master keeps running with entries that the log lacks");
                cluster.kill(minority);
            }
            cluster.restart(minority);
            return leader + " committed " + (after - before) + " bytes that no majority had" + (!isCut ? "" :
                cluster.errors(leader, ErrorCode.APPLIED_ENTRIES_REMOVED) > 0 ? "; M0146" : "; contradicted");
        }
        finally
        {
            cluster.network().heal();
        }
    }

    private void separate(final FaultyCluster cluster, final LocalNode[] minority, final List<LocalNode> majority)
    {
        if (isCut)
        {
            Stream.of(minority).forEach(cluster::pause);
            cluster.network().heal();
            Stream.of(minority).forEach((node) -> cluster.network().isolate(node, majority));
            Stream.of(minority).forEach(cluster::resume);
        }
        else
        {
            cluster.kill(minority);
            cluster.network().heal();
        }
    }

    private static void leaveTail(final FaultyCluster cluster, final LocalNode stale)
    {
        try (UncommittedTailWriter tail = new UncommittedTailWriter(cluster.processes()))
        {
            cluster.notifyPlayers();
            cluster.network().isolate(stale, cluster.processes().nodes());
            final int written = tail.write(TAIL_BYTES_MIN, TAIL_BYTES);
            IneffectiveFaultException.unless(
                written >= TAIL_BYTES_MIN, "the isolated leader accepted only " + written + " bytes");
        }
        cluster.kill(stale);
    }
}
