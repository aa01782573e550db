package io.muster.benchmarks;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.muster.node.peer.Publications;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;

/** The simplest clustered service: it returns each message. */
final class EchoService implements ClusteredService
{
    private final AtomicCounter isLeader;
    private final AtomicCounter term;
    private final EchoHandover handover;
    private Cluster cluster;

    /**
     * @param isLeader set to 1 while this member leads.
     * @param term     set to the current term.
     * @param handover changes the leader on request.
     */
    EchoService(final AtomicCounter isLeader, final AtomicCounter term, final EchoHandover handover)
    {
        this.isLeader = isLeader;
        this.term = term;
        this.handover = handover;
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId,
        final long logPosition,
        final long timestamp,
        final long termBaseLogPosition,
        final int leaderMemberId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion)
    {
        term.setRelease(leadershipTermId);
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotOrNull)
    {
        cluster = startedCluster;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        // A client that has disconnected never returns, and waiting for it would stop the service.
        while (Publications.isRetryable(session.offer(buffer, offset, length)))
        {
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs)
    {
        return cluster.role() == Cluster.Role.LEADER ? handover.poll(cluster.aeron(), term.get()) : 0;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication)
    {
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole)
    {
        isLeader.setRelease(newRole == Cluster.Role.LEADER ? 1 : 0);
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster)
    {
    }
}
