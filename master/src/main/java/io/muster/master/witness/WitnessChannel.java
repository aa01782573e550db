package io.muster.master.witness;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.muster.codecs.AppliedDecoder;
import io.muster.codecs.AppliedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RecordedDecoder;
import io.muster.codecs.RecordedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.conversion.PeerReleases;
import io.muster.master.disk.DiskStallDetector;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.peer.RetriedPublication;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Exchanges applied positions and digests with the other replicas. The service's thread owns it.
 * <p>
 * The leader cannot send events before it receives a follower's digest, so followers report to it at once, and then
 * after a short delay. Followers need digests only for queries and receive them less often. A message that cannot be
 * sent is dropped, because the next one supersedes it. A replica that does not receive delays no other.
 */
public final class WitnessChannel implements FragmentHandler, AutoCloseable
{
    private static final Flow RECEIVED = Flow.of("replica>replica");
    private static final int FRAGMENT_LIMIT = 32;
    private static final long STANDBY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Between the two followers of three replicas, each of which is a majority with the leader. */
    private static final long FOLLOWERS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int APPLIED_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + AppliedEncoder.BLOCK_LENGTH;
    private static final int RECORDED_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + RecordedEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final AppliedEncoder appliedEncoder = new AppliedEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AppliedDecoder applied = new AppliedDecoder();
    private final RecordedEncoder recordedEncoder = new RecordedEncoder();
    private final RecordedDecoder recorded = new RecordedDecoder();
    private final BufferClaim claim = new BufferClaim();
    private final int memberId;
    private final Witness witness;
    private final PeerReleases releases;
    private final DiskStallDetector disk;
    private final Subscription subscription;
    private final List<PeerPublication> publications = new ArrayList<>();
    private final long gatherNs;
    private final AtomicCounter framesRefused;
    private int leaderId = -1;
    private long polledNs;

    /**
     * @param gatherNs      minimum time between two messages to the leader.
     * @param disk          receives the recorded positions of the other replicas.
     * @param framesRefused counts malformed frames.
     */
    public WitnessChannel(
        final Aeron aeron,
        final MasterMembers members,
        final int memberId,
        final long gatherNs,
        final Witness witness,
        final DiskStallDetector disk,
        final AtomicCounter framesRefused)
    {
        this.memberId = memberId;
        this.witness = witness;
        this.disk = disk;
        this.gatherNs = gatherNs;
        this.framesRefused = framesRefused;
        releases = new PeerReleases(members.all().stream().mapToInt(Member::memberId).filter((id) -> id != memberId)
            .toArray());
        subscription = aeron.addSubscription(
            "aeron:udp?endpoint=" + members.member(memberId).endpoint(ReplicaPort.WITNESS), StreamIds.WITNESS);
        for (final Member member : members.all())
        {
            if (member.memberId() != memberId)
            {
                publications.add(new PeerPublication(member.memberId(), RetriedPublication.add(aeron,
                    "aeron:udp?term-length=64k|endpoint=" + member.endpoint(ReplicaPort.WITNESS), StreamIds.WITNESS)));
            }
        }
    }

    /** Returns the releases of the other replicas. */
    public PeerReleases releases()
    {
        return releases;
    }

    /** Sets the leader. */
    public void onLeader(final int memberId)
    {
        leaderId = memberId;
    }

    /** Publishes the applied position to each replica that has not received it and whose interval has passed. */
    public int publish(final long position, final long digest, final long nowNs)
    {
        int published = 0;
        for (int i = 0; i < publications.size(); i++)
        {
            final PeerPublication peer = publications.get(i);
            if (untilDueNs(peer, position, nowNs) <= 0)
            {
                peer.publishedNs = nowNs;
                publish(peer, position, digest);
                published += peer.isReachable ? 1 : 0;
            }
        }
        return published;
    }

    /** Returns the time until a delayed position is published, or {@link Long#MAX_VALUE}. */
    public long timerNs(final long position, final long nowNs)
    {
        long timerNs = Long.MAX_VALUE;
        for (int i = 0; i < publications.size(); i++)
        {
            final PeerPublication peer = publications.get(i);
            timerNs = peer.isReachable ? Math.min(timerNs, untilDueNs(peer, position, nowNs)) : timerNs;
        }
        return timerNs;
    }

    private long untilDueNs(final PeerPublication peer, final long position, final long nowNs)
    {
        final long standbyNs =
            memberId == leaderId || publications.size() > 2 ? STANDBY_INTERVAL_NS : FOLLOWERS_INTERVAL_NS;
        final long intervalNs = peer.memberId == leaderId ? gatherNs : standbyNs;
        return position > peer.position ? peer.publishedNs + intervalNs - nowNs : Long.MAX_VALUE;
    }

    /** Publishes the applied position to all other replicas now. */
    public void publish(final long position, final long digest)
    {
        for (int i = 0; i < publications.size(); i++)
        {
            publish(publications.get(i), position, digest);
        }
    }

    private void publish(final PeerPublication peer, final long position, final long digest)
    {
        peer.isReachable = peer.publication.tryClaim(APPLIED_BYTES, claim);
        if (peer.isReachable)
        {
            peer.position = position;
            appliedEncoder.wrapAndApplyHeader(claim.buffer(), claim.offset(), headerEncoder)
                .position(position)
                .digest(digest)
                .memberId(memberId);
            claim.commit();
        }
    }

    /** Publishes the recorded position of a term's log to the leader, which compares it with its own. */
    public void publishRecorded(final long leadershipTermId, final long position)
    {
        for (int i = 0; i < publications.size(); i++)
        {
            final PeerPublication peer = publications.get(i);
            if (peer.memberId == leaderId && peer.publication.tryClaim(RECORDED_BYTES, claim))
            {
                recordedEncoder.wrapAndApplyHeader(claim.buffer(), claim.offset(), headerEncoder)
                    .leadershipTermId(leadershipTermId)
                    .position(position)
                    .memberId(memberId);
                claim.commit();
            }
        }
    }

    /** Receives messages of the other replicas. Returns 1 if more may wait: work would wake the other threads. */
    public int poll(final long nowNs)
    {
        polledNs = nowNs;
        for (int i = 0; i < publications.size(); i++)
        {
            publications.get(i).publication.poll();
        }
        return subscription.poll(this, FRAGMENT_LIMIT) / FRAGMENT_LIMIT;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored)
    {
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE)
        {
            framesRefused.increment();
            return;
        }
        switch (FrameSchema.templateId(buffer, offset))
        {
            case AppliedDecoder.TEMPLATE_ID ->
            {
                applied.wrapAndApplyHeader(buffer, offset, header);
                releases.onMessage(applied.memberId(), header.version());
                // A forgotten process of an old release, whose digests may differ, must not stop a cluster.
                if (header.version() >= FeatureLevel.FLOOR)
                {
                    witness.onPeerApplied(applied.memberId(), applied.position(), applied.digest());
                }
            }
            case RecordedDecoder.TEMPLATE_ID ->
            {
                recorded.wrapAndApplyHeader(buffer, offset, header);
                disk.onPeerRecorded(recorded.memberId(), recorded.leadershipTermId(), recorded.position(), polledNs);
            }
            default -> framesRefused.increment();
        }
    }

    @Override
    public void close()
    {
        publications.forEach((peer) -> CloseHelper.quietClose(peer.publication));
        CloseHelper.quietClose(subscription);
    }

    /** The publication to one other replica. */
    private static final class PeerPublication
    {
        private final int memberId;
        private final RetriedPublication publication;
        private long position = -1;
        private long publishedNs;
        private boolean isReachable;

        private PeerPublication(final int memberId, final RetriedPublication publication)
        {
            this.memberId = memberId;
            this.publication = publication;
        }
    }
}
