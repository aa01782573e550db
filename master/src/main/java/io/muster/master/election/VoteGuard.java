package io.muster.master.election;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.master.handover.ElectionTrigger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Keeps a rule of Raft that Aeron Cluster lacks: a member that has voted in a term follows no leader of an earlier term
 * (decision 0003). The member tells such a leader of the later term, and the leader begins an election. Owned by the
 * consensus module's thread.
 */
final class VoteGuard
{
    /** The file of votes has no checksum. A vote so far ahead of a leader is a flipped bit, which must not spread. */
    private static final long TERMS_AHEAD_MAX = 10_000;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder announcement = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder heartbeat = new CommitPositionDecoder();
    private final int memberId;
    private final NodeStateFile votes;
    private final Supplier<ElectionState> state;
    private final ObjIntConsumer<DirectBuffer> sender;

    private ElectionState lastState = ElectionState.INIT;
    /** The earliest term whose leader this member may follow. A refused vote or a lost candidacy promises nothing. */
    private long promisedTerm;
    private boolean isFromFile = true;

    /** @param sender offers a message to the member with an id. */
    VoteGuard(
        final int memberId,
        final NodeStateFile votes,
        final Supplier<ElectionState> state,
        final ObjIntConsumer<DirectBuffer> sender)
    {
        this.memberId = memberId;
        this.votes = votes;
        this.state = state;
        this.sender = sender;
        // A copied replica has stored the term after its leader's, without a position and without a vote.
        promisedTerm = storedTerm() - (votes.candidateTerm().logPosition() == Aeron.NULL_VALUE ? 1 : 0);
    }

    /** Called after each duty cycle. */
    void onCycle()
    {
        final ElectionState current = state.get();
        if (lastState == ElectionState.CANDIDATE_BALLOT && current == ElectionState.LEADER_LOG_REPLICATION)
        {
            promise(storedTerm());
        }
        lastState = current;
    }

    /** Returns a handler for the messages of other members, which passes on all but those of an outvoted leader. */
    FragmentHandler before(final FragmentHandler next)
    {
        return (buffer, offset, length, frame) ->
        {
            if (admit(buffer, offset))
            {
                next.onFragment(buffer, offset, length, frame);
                if (state.get() == ElectionState.FOLLOWER_BALLOT)
                {
                    promise(storedTerm());
                }
            }
        };
    }

    private boolean admit(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (templateId == NewLeadershipTermDecoder.TEMPLATE_ID)
        {
            announcement.wrapAndApplyHeader(buffer, offset, header);
            return admitLeader(announcement.leaderMemberId(), announcement.leadershipTermId());
        }
        // The heartbeats of an outvoted leader would keep this member from becoming a candidate.
        return templateId != CommitPositionDecoder.TEMPLATE_ID ||
            heartbeat.wrapAndApplyHeader(buffer, offset, header).leadershipTermId() >= promisedTerm;
    }

    private boolean admitLeader(final int leaderId, final long term)
    {
        if (isFromFile && promisedTerm > term + TERMS_AHEAD_MAX)
        {
            votes.updateCandidateTermId(term + 1, Aeron.NULL_VALUE, System.currentTimeMillis());
            promisedTerm = term;
        }
        if (term < promisedTerm)
        {
            depose(leaderId);
            return false;
        }
        promise(term);
        return true;
    }

    /**
     * The first request ends a term that has begun, and the second gives the next election a later term. A winner that
     * still waits for its followers has no timeout, and resigns only for the position of a later term.
     */
    private void depose(final int leaderId)
    {
        final DirectBuffer request = ElectionTrigger.request(promisedTerm);
        final UnsafeBuffer position =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CanvassPositionEncoder.BLOCK_LENGTH]);
        new CanvassPositionEncoder().wrapAndApplyHeader(position, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(promisedTerm)
            .logPosition(0)
            .leadershipTermId(promisedTerm)
            .followerMemberId(memberId)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        List.of(request, request, position).forEach((message) -> sender.accept(message, leaderId));
    }

    private void promise(final long term)
    {
        promisedTerm = Math.max(promisedTerm, term);
        isFromFile = false;
    }

    private long storedTerm()
    {
        return votes.candidateTerm().candidateTermId();
    }
}
