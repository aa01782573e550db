package io.muster.failover.simulation.log;

import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.master.engine.settings.LaterLevelException;
import io.muster.master.witness.DivergenceException;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A member of the cluster: its log and snapshots, which survive a crash, and a replica while it is up. Data is synced
 * before it is acknowledged.
 */
public final class SimulatedMember extends SimulatedProcess
{
    private static final long MS = 1_000_000L;
    private static final long TICK_NS = 100 * MS;
    private static final long HEARTBEAT_NS = 50 * MS;
    private static final long QUORUM_NS = 1_000 * MS;
    private static final int SNAPSHOTS_MAX = 2;

    private final SimulatedCluster cluster;
    private final SeededRandom random;
    private final LogEntry begin;
    private final List<SimulatedSnapshot> snapshots = new ArrayList<>();
    private final long[] matches = new long[SimulatedCluster.MEMBERS];
    private final long[] lastContactNs = new long[SimulatedCluster.MEMBERS];

    private LogEntry head;
    private LogEntry committed;
    private SimulatedReplica replica;
    private long term;
    private int leaderId;
    private boolean isLeader;
    private long leaderContactNs;
    private long timeoutNs;
    private long tickedNs;
    private long sentNs;
    private LogEntry sentHead;
    private LogEntry sentCommitted;

    SimulatedMember(final int id, final SimulatedCluster cluster, final SeededRandom random, final LogEntry head)
    {
        super(id);
        this.cluster = cluster;
        this.random = random;
        this.head = head;
        begin = head.at(0);
    }

    /** Starts the process from its newest snapshot, or from the beginning of the log. */
    void start(final long nowNs)
    {
        up(true);
        final SimulatedSnapshot snapshot = snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
        replica = new SimulatedReplica(cluster, address(), snapshot, begin);
        if (snapshot != null)
        {
            if (snapshot.isSuspect())
            {
                replica.markSuspect();
            }
            cluster.observer().onRestored(replica, snapshot);
        }
        committed = replica.applied();
        isLeader = false;
        leaderId = SimulatedCluster.NO_MEMBER;
        await(nowNs);
    }

    /** Kills the process; the disk is kept. */
    public void kill()
    {
        up(false);
        isLeader = false;
        replica = null;
    }

    /** Deletes the newest snapshot, as if it could not be read. */
    public void loseSnapshot()
    {
        if (!snapshots.isEmpty())
        {
            snapshots.remove(snapshots.size() - 1);
        }
    }

    /** Adds a complete snapshot, unless its entry was lost while it was written. */
    void addSnapshot(final SimulatedSnapshot snapshot)
    {
        if (!head.isDescendantOf(snapshot.entry()))
        {
            return;
        }
        snapshots.add(snapshot);
        if (snapshots.size() > SNAPSHOTS_MAX)
        {
            snapshots.remove(0);
        }
    }

    @Override
    protected int work(final long nowNs)
    {
        try
        {
            final int received = receive();
            final int led = isLeader ? lead(nowNs) : follow(nowNs);
            return received + led + replica.applyUpTo(committed, this) + replica.writeSnapshot(this) +
                replica.doBackgroundWork(isLeader, nowNs);
        }
        catch (final DivergenceException contradicted)
        {
            stop(contradicted);
            return 1;
        }
        catch (final LaterLevelException ex)
        {
            if (!replica.isLatestCorrupted())
            {
                throw ex;
            }
            // A flipped bit has made a level that no build knows. A real master stops too, and is restarted.
            kill();
            cluster.restartLater(this);
            return 1;
        }
    }

    /** Stops a replica with wrong results, and deletes the snapshots that it may have written with them. */
    private void stop(final DivergenceException reason)
    {
        cluster.observer().onDivergence(replica, reason.getMessage());
        kill();
        snapshots.removeIf((snapshot) -> snapshot.entry().position() > reason.agreedPosition());
        cluster.restartLater(this);
    }

    private int lead(final long nowNs)
    {
        int work = 0;
        if (nowNs - tickedNs >= TICK_NS)
        {
            tickedNs = nowNs;
            append(nowNs, LogEntry.LogEntryKind.TICK, null);
            work++;
        }
        if (nowNs - quorumValue(lastContactNs) > QUORUM_NS)
        {
            isLeader = false;
            leaderId = SimulatedCluster.NO_MEMBER;
            await(nowNs);
            return work;
        }
        if (head != sentHead || committed != sentCommitted || nowNs - sentNs >= HEARTBEAT_NS)
        {
            replicate(nowNs);
            work++;
        }
        return work;
    }

    /** Returns the highest value of the other members; with this member's own, that of a majority. */
    private long quorumValue(final long[] values)
    {
        long latest = Long.MIN_VALUE;
        for (int id = 0; id < values.length; id++)
        {
            latest = id == address() ? latest : Math.max(latest, values[id]);
        }
        return latest;
    }

    private void replicate(final long nowNs)
    {
        sentNs = nowNs;
        sentHead = head;
        sentCommitted = committed;
        final LogEntry leaderHead = head;
        final long leaderTerm = term;
        final long commitIndex = committed.index();
        for (final SimulatedMember other : cluster.members())
        {
            if (other != this)
            {
                cluster.network().sendStream(
                    address(), other, () -> other.onAppend(this, leaderTerm, leaderHead, commitIndex));
            }
        }
    }

    private int follow(final long nowNs)
    {
        if (leaderId == SimulatedCluster.NO_MEMBER && nowNs - sentNs >= HEARTBEAT_NS)
        {
            canvass(nowNs);
        }
        if (nowNs - leaderContactNs > timeoutNs)
        {
            await(nowNs);
            leaderId = SimulatedCluster.NO_MEMBER;
            cluster.elect(this, nowNs);
            return 1;
        }
        return 0;
    }

    private void await(final long nowNs)
    {
        leaderContactNs = nowNs;
        timeoutNs = random.between(600 * MS, 1_200 * MS);
    }

    /** Reports the length of the log, of any term, to all other members. */
    private void canvass(final long nowNs)
    {
        sentNs = nowNs;
        final long index = head.index();
        for (final SimulatedMember other : cluster.members())
        {
            if (other != this)
            {
                cluster.network().sendStream(address(), other, () -> other.onCanvass(address(), index));
            }
        }
    }

    private void onCanvass(final int from, final long index)
    {
        if (isLeader && cluster.settings().isTermBlind())
        {
            matches[from] = Math.max(matches[from], index);
            advanceCommit();
        }
    }

    private void onAppend(final SimulatedMember from, final long leaderTerm, final LogEntry leaderHead,
        final long commitIndex)
    {
        if (leaderTerm < term)
        {
            final long newer = term;
            cluster.network().sendStream(address(), from, () -> from.onNewerTerm(newer));
            return;
        }
        if (leaderTerm > term || leaderId != from.address())
        {
            adopt(leaderHead);
        }
        term = leaderTerm;
        isLeader = false;
        leaderId = from.address();
        leaderContactNs = cluster.nowNs();
        head = leaderHead;
        final LogEntry known = head.at(Math.min(commitIndex, head.index()));
        committed = known.index() > committed.index() ? known : committed;
        final long index = head.index();
        cluster.network().sendStream(address(), from, () -> from.onAppended(address(), leaderTerm, index));
    }

    /** Replaces the log. Entries that were committed here and are missing there are lost, and the state is suspect. */
    private void adopt(final LogEntry leaderHead)
    {
        snapshots.removeIf((snapshot) -> !leaderHead.isDescendantOf(snapshot.entry()));
        if (leaderHead.isDescendantOf(committed))
        {
            return;
        }
        cluster.simulationCounters().count(SimulatedFault.COMMIT_LOST);
        committed = leaderHead.commonAncestor(committed);
        if (!leaderHead.isDescendantOf(replica.applied()))
        {
            replica.markSuspect();
        }
    }

    private void onNewerTerm(final long newer)
    {
        if (newer > term)
        {
            term = newer;
            isLeader = false;
            leaderId = SimulatedCluster.NO_MEMBER;
        }
    }

    private void onAppended(final int from, final long leaderTerm, final long index)
    {
        if (isLeader && leaderTerm == term)
        {
            lastContactNs[from] = cluster.nowNs();
            matches[from] = index;
            advanceCommit();
        }
    }

    private void advanceCommit()
    {
        final long quorumIndex = Math.min(head.index(), quorumValue(matches));
        if (quorumIndex > committed.index())
        {
            final LogEntry entry = head.at(quorumIndex);
            committed = entry.term() == term ? entry : committed;
        }
    }

    boolean mayVoteFor(final SimulatedMember candidate, final long nowNs)
    {
        final boolean hasNoLeader = leaderId == SimulatedCluster.NO_MEMBER || nowNs - leaderContactNs > 500 * MS;
        return isUp() && !isPaused(nowNs) && !isLeader && hasNoLeader && !candidate.head.isOlderThan(head);
    }

    void vote(final long newTerm, final long nowNs)
    {
        term = newTerm;
        isLeader = false;
        await(nowNs);
    }

    void becomeLeader(final long newTerm, final long nowNs)
    {
        vote(newTerm, nowNs);
        isLeader = true;
        leaderId = address();
        tickedNs = nowNs;
        for (int id = 0; id < matches.length; id++)
        {
            matches[id] = 0;
            lastContactNs[id] = nowNs;
        }
        append(nowNs, LogEntry.LogEntryKind.TERM, null);
        cluster.observer().onLeader(address(), head);
    }

    private void append(final long nowNs, final LogEntry.LogEntryKind kind, final DirectBuffer payload)
    {
        head = head.next(term, cluster.timeMs(address(), nowNs), kind, payload);
    }

    /** Appends a batch, if this member leads; else drops it. */
    public void onIngress(final DirectBuffer batch)
    {
        if (isLeader)
        {
            append(cluster.nowNs(), LogEntry.LogEntryKind.BATCH, batch);
        }
    }

    /** Handles a query. */
    public void onQuery(final DirectBuffer query, final int length)
    {
        replica.onQuery(query, length, cluster.nowNs());
    }

    void onClaim(final int from, final long position, final long digest)
    {
        replica.onClaim(from, position, digest);
    }

    /** Lets all replicas take a snapshot, if this member leads. */
    public void requestSnapshot()
    {
        if (isLeader)
        {
            append(cluster.nowNs(), LogEntry.LogEntryKind.SNAPSHOT, null);
        }
    }

    /** Corrupts the next batch that the replica applies. */
    public void corruptNextBatch()
    {
        if (isUp())
        {
            replica.corruptNextBatch();
        }
    }

    public boolean isLeader()
    {
        return isLeader;
    }

    public long term()
    {
        return term;
    }

    /** The running replica, or null. */
    public SimulatedReplica replica()
    {
        return replica;
    }

    /** The last entry of the log. */
    public LogEntry head()
    {
        return head;
    }

    @Override
    public String toString()
    {
        return "member " + address() + (isUp() ? isLeader ? " leads" : " follows " + leaderId : " is down") +
            " in term " +
            term + ", log to " + head + ", committed " + committed + ", applied " +
            (replica == null ? null : replica.applied() + (replica.isSuspect() ? " suspect" : "") +
            ", witnessed " + replica.witnessed());
    }
}
