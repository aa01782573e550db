package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Doubles the timeouts of an election that fails repeatedly, so that it succeeds on a machine with too few free
 * processors. The timeouts are short, because each crash of a leader costs them in full (decision 0002). A replica that
 * waits for a processor at each step exceeds them, and without a longer timeout the next attempt fails as well.
 * <p>
 * The first two attempts have the configured timeouts, since two candidates may collide on any machine. So has the
 * detection of a silent leader.
 */
public final class ElectionBackoff implements LongConsumer
{
    /** The longest timeouts are the configured ones, shifted by this. */
    private static final int DOUBLINGS_MAX = 4;
    /** A cluster that has had a leader for this time is considered stable. */
    private static final long STABLE_MS = TimeUnit.SECONDS.toMillis(10);

    private final ConsensusModule.Context context;
    private final long leaderTimeoutNs;
    private final long electionTimeoutNs;
    private ElectionState state = ElectionState.INIT;
    private long changedMs;
    private int failures;
    private boolean hasVoted;
    private boolean hasCopyFailed;

    /** @param context of the consensus module, which reads the timeouts at each step of an election. */
    public ElectionBackoff(final ConsensusModule.Context context)
    {
        this.context = context;
        leaderTimeoutNs = context.leaderHeartbeatTimeoutNs();
        electionTimeoutNs = context.electionTimeoutNs();
    }

    /** Called after each duty cycle of the consensus module. */
    @Override
    public void accept(final long nowMs)
    {
        onState(ElectionState.get(context.electionStateCounter()), nowMs);
    }

    void onState(final ElectionState current, final long nowMs)
    {
        if (current == state)
        {
            return;
        }
        if (state == ElectionState.CLOSED && nowMs - changedMs >= STABLE_MS)
        {
            failures = 0;
        }
        else if (state == ElectionState.FOLLOWER_BALLOT && !hasVoted)
        {
            // After a crash the winner waits the whole timeout for the missing vote, so a voter's ballot expires first.
            hasVoted = true;
        }
        else if (hasFailed(state, current))
        {
            failures = Math.min(DOUBLINGS_MAX + 1, failures + 1);
        }
        hasVoted &= current != ElectionState.CLOSED;
        hasCopyFailed |= state == ElectionState.FOLLOWER_LOG_REPLICATION && current == ElectionState.INIT;
        hasCopyFailed &= current != ElectionState.CLOSED;
        state = current;
        changedMs = nowMs;
        final int doublings = Math.max(0, failures - 1);
        context.electionTimeoutNs(electionTimeoutNs << doublings);
        // While it canvasses, a replica uses this timeout to detect the loss of the leader, which takes no steps.
        // But a copy of the leader's log takes its timeout in the duty cycle that ends the canvass.
        context.leaderHeartbeatTimeoutNs(
            current == ElectionState.CANVASS && !hasCopyFailed ? leaderTimeoutNs : leaderTimeoutNs << doublings);
    }

    /**
     * An election also returns to the canvass after it has copied or replayed a part of the log. Nor is the loss of a
     * leader a failure: a replica that counted crashes would always nominate itself later than the restarted replica.
     */
    private static boolean hasFailed(final ElectionState from, final ElectionState to)
    {
        return switch (from)
        {
            case CLOSED, INIT, CANVASS, NOMINATE, FOLLOWER_REPLAY -> false;
            case FOLLOWER_LOG_REPLICATION -> to == ElectionState.INIT;
            default -> to == ElectionState.INIT || to == ElectionState.CANVASS;
        };
    }
}
