package io.muster.master.election;

import io.aeron.Aeron;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.master.handover.ElectionTrigger;
import org.agrona.DirectBuffer;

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
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final NodeStateFile votes;
    private final Supplier<ElectionState> state;
    private final ObjIntConsumer<DirectBuffer> sender;

    private ElectionState lastState = ElectionState.INIT;
    /** The earliest term whose leader this member may follow. A refused vote or a lost candidacy promises nothing. */
    private long promisedTerm;
    private long wonTerm;

    /** @param sender offers a message to the member with an id. */
    VoteGuard(final NodeStateFile votes, final Supplier<ElectionState> state, final ObjIntConsumer<DirectBuffer> sender)
    {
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
            wonTerm = storedTerm();
            promisedTerm = Math.max(promisedTerm, wonTerm);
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
                    promisedTerm = Math.max(promisedTerm, storedTerm());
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
        if (templateId == RequestVoteDecoder.TEMPLATE_ID &&
            request.wrapAndApplyHeader(buffer, offset, header).candidateMemberId() == ElectionTrigger.NO_MEMBER)
        {
            resignIfOutvoted(request.candidateTermId());
        }
        return true;
    }

    private boolean admitLeader(final int memberId, final long term)
    {
        if (promisedTerm > term + TERMS_AHEAD_MAX)
        {
            votes.updateCandidateTermId(term + 1, Aeron.NULL_VALUE, System.currentTimeMillis());
        }
        else if (term < promisedTerm)
        {
            // The first request ends the leader's term, and the second makes the next election use a later term.
            final DirectBuffer notice = ElectionTrigger.request(promisedTerm);
            sender.accept(notice, memberId);
            sender.accept(notice, memberId);
            return false;
        }
        promisedTerm = term;
        return true;
    }

    /** Aeron lets a winner wait for its followers without a timeout. An exception begins the election again. */
    private void resignIfOutvoted(final long term)
    {
        final ElectionState current = state.get();
        if (term > wonTerm &&
            (current == ElectionState.LEADER_LOG_REPLICATION || current == ElectionState.LEADER_READY))
        {
            votes.proposeMaxCandidateTermId(term, votes.candidateTerm().logPosition(), System.currentTimeMillis());
            throw new ClusterEvent("a member has voted in a later term");
        }
    }

    private long storedTerm()
    {
        return votes.candidateTerm().candidateTermId();
    }
}
