package io.muster.master.election;

import io.aeron.Aeron;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VoteGuardTest
{
    private static final int LEADER = 2;
    private static final long POSITION = 640;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final List<String> told = new ArrayList<>();
    private ElectionState state = ElectionState.CANVASS;
    private NodeStateFile votes;
    private VoteGuard guard;

    @BeforeEach
    void open(@TempDir final File dir) throws IOException
    {
        votes = new NodeStateFile(dir, true, 0);
        startWith(29, POSITION);
    }

    @AfterEach
    void close()
    {
        votes.close();
    }

    @Test
    void shouldRefuseALeaderOfATermBeforeItsVoteAndTellThatLeader()
    {
        assertTrue(follows(31));
        answerCandidate(33, ElectionState.FOLLOWER_BALLOT);
        enter(ElectionState.CANVASS);

        assertFalse(follows(31));
        assertEquals(List.of("request 33", "request 33", "position 33"), told);
        assertTrue(follows(33));
    }

    @Test
    void shouldKeepItsVoteAcrossARestart()
    {
        assertFalse(follows(28));
        assertTrue(follows(29));
    }

    @Test
    void shouldRefuseALeaderOfATermBeforeOneThatItHasWonOrFollowed()
    {
        stand(33, ElectionState.LEADER_LOG_REPLICATION);
        enter(ElectionState.CANVASS);
        assertFalse(follows(31));

        assertTrue(follows(35));
        assertFalse(follows(34));
    }

    @Test
    void shouldNotDisturbALeaderAfterARefusedVoteOrALostCandidacy()
    {
        answerCandidate(32, ElectionState.CANVASS);
        stand(33, ElectionState.CANVASS);

        assertTrue(follows(31));
        assertEquals(List.of(), told);
    }

    @Test
    void shouldFollowTheLeaderFromWhichItWasCopied()
    {
        startWith(32, Aeron.NULL_VALUE);

        assertFalse(follows(30));
        assertTrue(follows(31));
    }

    @Test
    void shouldNotSpreadAFlippedBitOfItsVote()
    {
        startWith(31 | 1L << 40, POSITION);

        assertTrue(follows(31));
        assertEquals(32, votes.candidateTerm().candidateTermId());
    }

    @Test
    void shouldKeepAVoteOfThisRunHoweverFarAhead()
    {
        answerCandidate(1 << 20, ElectionState.FOLLOWER_BALLOT);

        assertFalse(follows(31));
    }

    @Test
    void shouldIgnoreTheHeartbeatsOfAnOutvotedLeader()
    {
        final CommitPositionEncoder heartbeat =
            new CommitPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());

        assertFalse(isPassedOn(heartbeat.leadershipTermId(28).buffer()));
        assertTrue(isPassedOn(heartbeat.leadershipTermId(29).buffer()));
    }

    private void startWith(final long term, final long position)
    {
        votes.updateCandidateTermId(term, position, 0);
        guard = new VoteGuard(1, votes, () -> state, this::onSent);
    }

    private void onSent(final DirectBuffer message, final int memberId)
    {
        assertEquals(LEADER, memberId);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        told.add(header.templateId() == RequestVoteDecoder.TEMPLATE_ID ?
            "request " + new RequestVoteDecoder().wrapAndApplyHeader(message, 0, header).candidateTermId() :
            "position " + new CanvassPositionDecoder().wrapAndApplyHeader(message, 0, header).logLeadershipTermId());
    }

    private void answerCandidate(final long term, final ElectionState outcome)
    {
        new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .candidateTermId(term).candidateMemberId(0);
        guard.before((bytes, offset, length, frame) ->
        {
            votes.updateCandidateTermId(term, POSITION, 0);
            state = outcome;
        }).onFragment(buffer, 0, buffer.capacity(), null);
    }

    private void stand(final long term, final ElectionState outcome)
    {
        votes.updateCandidateTermId(term, POSITION, 0);
        enter(ElectionState.CANDIDATE_BALLOT);
        enter(outcome);
    }

    private void enter(final ElectionState next)
    {
        state = next;
        guard.onCycle();
    }

    private boolean follows(final long term)
    {
        new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(term).leaderMemberId(LEADER);
        return isPassedOn(buffer);
    }

    private boolean isPassedOn(final DirectBuffer message)
    {
        final AtomicBoolean isPassed = new AtomicBoolean();
        guard.before((bytes, offset, length, frame) -> isPassed.set(true))
            .onFragment(message, 0, message.capacity(), null);
        return isPassed.get();
    }
}
