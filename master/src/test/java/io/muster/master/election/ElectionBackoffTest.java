package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static io.aeron.cluster.ElectionState.CANDIDATE_BALLOT;
import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_BALLOT;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_AWAIT;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.INIT;
import static io.aeron.cluster.ElectionState.NOMINATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ElectionBackoffTest
{
    private static final long LEADER_MS = 500;
    private static final long ELECTION_MS = 150;

    private final ConsensusModule.Context context = new ConsensusModule.Context()
        .leaderHeartbeatTimeoutNs(TimeUnit.MILLISECONDS.toNanos(LEADER_MS))
        .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(ELECTION_MS));
    private final ElectionBackoff backoff = new ElectionBackoff(context);
    private long nowMs = 1_000_000;

    @Test
    void shouldDoubleTheTimeoutsAfterEachFailureButTheFirst()
    {
        pass(CANVASS, NOMINATE, CANDIDATE_BALLOT);
        assertTimeouts(1, 1);
        pass(CANVASS, CANDIDATE_BALLOT);
        assertTimeouts(1, 1);
        pass(CANVASS, CANDIDATE_BALLOT);
        assertTimeouts(2, 2);
        pass(FOLLOWER_LOG_AWAIT, INIT, CANVASS, FOLLOWER_LOG_AWAIT);
        assertTimeouts(4, 4);
        for (int i = 0; i < 10; i++)
        {
            pass(CANVASS, CANDIDATE_BALLOT);
        }
        assertTimeouts(16, 16);
    }

    @Test
    void shouldNotDelayTheLossOfALeaderDuringTheCanvass()
    {
        pass(CANVASS, CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, CANVASS);
        assertTimeouts(1, 2);
    }

    @Test
    void shouldNotCountACopiedPartOfTheLogAsAFailure()
    {
        pass(CANVASS, FOLLOWER_LOG_REPLICATION, CANVASS, FOLLOWER_LOG_AWAIT);
        assertTimeouts(1, 1);
    }

    @Test
    void shouldGiveTheNextCopyOfTheLogMoreTimeAfterCopiesHaveFailed()
    {
        pass(CANVASS, FOLLOWER_LOG_REPLICATION, INIT, CANVASS, FOLLOWER_LOG_REPLICATION, INIT, CANVASS);
        assertTimeouts(2, 2);
        pass(FOLLOWER_LOG_REPLICATION, INIT, CANVASS, FOLLOWER_LOG_REPLICATION, CANVASS);
        assertTimeouts(4, 4);

        pass(FOLLOWER_LOG_AWAIT, CLOSED, INIT, CANVASS);
        assertTimeouts(1, 4);
    }

    @Test
    void shouldResetOnceALeaderHasLasted()
    {
        pass(CANVASS, CANDIDATE_BALLOT, CANVASS, CANDIDATE_BALLOT, CANVASS, FOLLOWER_LOG_AWAIT, CLOSED);
        nowMs += 9_000;
        pass(INIT, CANVASS, FOLLOWER_LOG_AWAIT);
        assertTimeouts(2, 2);
        pass(CLOSED);
        nowMs += 10_000;
        pass(INIT, CANVASS, CANDIDATE_BALLOT);
        assertTimeouts(1, 1);
    }

    @Test
    void shouldNotCountTheExpiredBallotOfAVoterAsAFailure()
    {
        pass(CANVASS, CANDIDATE_BALLOT, CANVASS, FOLLOWER_BALLOT, CANVASS, FOLLOWER_LOG_AWAIT);
        assertTimeouts(1, 1);

        pass(CANVASS, FOLLOWER_BALLOT, CANVASS, FOLLOWER_LOG_AWAIT);
        assertTimeouts(4, 4);
    }

    @Test
    void shouldGiveTheWitnessOfManyCrashesTheChanceOfARestartedReplica()
    {
        for (int crash = 0; crash < 6; crash++)
        {
            pass(CANVASS, FOLLOWER_BALLOT, CANVASS, FOLLOWER_LOG_AWAIT, CLOSED);
        }
        pass(CANVASS, NOMINATE);

        assertTimeouts(1, 1);
    }

    private void pass(final ElectionState... states)
    {
        for (final ElectionState state : states)
        {
            nowMs += 10;
            backoff.onState(state, nowMs);
        }
    }

    private void assertTimeouts(final long timesLeader, final long timesElection)
    {
        assertEquals(timesLeader * LEADER_MS, TimeUnit.NANOSECONDS.toMillis(context.leaderHeartbeatTimeoutNs()));
        assertEquals(timesElection * ELECTION_MS, TimeUnit.NANOSECONDS.toMillis(context.electionTimeoutNs()));
    }
}
