package io.muster.master.disk;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;

/**
 * Detects a leader whose disk has stalled, by comparing the recorded positions of all replicas. Such a leader still
 * sends heartbeats, but nothing is committed. It therefore stops itself when a quorum of other replicas has been ahead
 * for too long. When all disks stall together no replica is ahead, and none stops.
 * <p>
 * The service's thread owns this class. Only the constructor allocates.
 */
public final class DiskStallDetector
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** An idle thread sleeps for some milliseconds, so a poll is late only after this time. */
    private static final long LATE_NS = 2 * INTERVAL_NS;
    /** Positions older than this are ignored: the replica may be down. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final RecordedPosition recorded;
    private final PeerProgress[] peers;
    private final int quorum;
    private final long stallNs;
    private long leadershipTermId = -1;
    private long position = -1;
    private long polledNs;
    /** Time that has passed for this process: a late poll adds one interval only. */
    private long runningNs;

    /**
     * @param counters of a media driver with one archive.
     * @param peerIds  member ids of the other replicas.
     * @param stallNs  time that a leader may lag behind; longer than one sync of a slow disk. Time that the process
     *                 waited for a processor does not count.
     */
    public DiskStallDetector(final CountersReader counters, final int[] peerIds, final long stallNs)
    {
        recorded = new RecordedPosition(counters);
        peers = new PeerProgress[peerIds.length];
        for (int i = 0; i < peerIds.length; i++)
        {
            peers[i] = new PeerProgress(peerIds[i]);
        }
        quorum = (peerIds.length + 1) / 2 + 1;
        this.stallNs = stallNs;
    }

    /** Starts a term. Positions of the previous term's log are not comparable and are discarded. */
    public void onTerm(final long termId, final int logSessionId)
    {
        leadershipTermId = termId;
        position = -1;
        recorded.switchTo(logSessionId);
        for (final PeerProgress peer : peers)
        {
            peer.position = -1;
            peer.target = -1;
        }
    }

    public long leadershipTermId()
    {
        return leadershipTermId;
    }

    /** Returns the recorded position of the term's log at the last poll, or -1. */
    public long position()
    {
        return position;
    }

    /** Handles the recorded position of another replica. Positions of other terms are ignored. */
    public void onPeerRecorded(final int memberId, final long termId, final long recordedPosition, final long nowNs)
    {
        for (final PeerProgress peer : peers)
        {
            if (peer.memberId == memberId && termId == leadershipTermId)
            {
                peer.position = recordedPosition;
                peer.heardNs = nowNs;
            }
        }
    }

    /**
     * Compares the positions, if the poll interval has passed.
     *
     * @return true if it has, so that this replica's position is to be published.
     * @throws CodedException DISK_STALLED if this replica leads and a quorum of the others is ahead for too long.
     */
    public boolean poll(final boolean isLeader, final long nowNs)
    {
        if (nowNs - polledNs < INTERVAL_NS)
        {
            return false;
        }
        // After a pause this process has yet to catch up with what it missed, which says nothing about its disk.
        final boolean wasPaused = nowNs - polledNs > FRESH_NS;
        // A late poll shows that processors are scarce. The archive's thread has then waited as well, not the disk.
        runningNs += nowNs - polledNs > LATE_NS ? INTERVAL_NS : nowNs - polledNs;
        polledNs = nowNs;
        final long recordedPosition = recorded.read();
        position = Math.max(position, recordedPosition);
        int ahead = 0;
        for (final PeerProgress peer : peers)
        {
            final boolean isFresh = nowNs - peer.heardNs < FRESH_NS;
            ahead += peer.aheadNs(position, wasPaused, runningNs) >= stallNs && isFresh ? 1 : 0;
        }
        // An election ends the recording, perhaps behind the followers, while the service still has its role.
        if (isLeader && recordedPosition >= 0 && ahead >= quorum)
        {
            throw new CodedException(ErrorCode.DISK_STALLED, "the disk of this leader has stalled at log position " +
                position + " for " + TimeUnit.NANOSECONDS.toMillis(stallNs) + " ms, while " + ahead +
                " other replicas continued; it stops so that one of them can lead");
        }
        return position >= 0;
    }

    /** Another replica's recorded position, and an earlier one that this replica has not reached. */
    private static final class PeerProgress
    {
        private final int memberId;
        private long position = -1;
        private long heardNs;
        private long target = -1;
        private long targetNs;

        private PeerProgress(final int memberId)
        {
            this.memberId = memberId;
        }

        /** Returns the running time since the peer recorded something that this replica still lacks. */
        private long aheadNs(final long own, final boolean isRestarted, final long runningNs)
        {
            if (target <= own || isRestarted)
            {
                target = position;
                targetNs = runningNs;
            }
            return target > own ? runningNs - targetNs : 0;
        }
    }
}
