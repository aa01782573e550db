package io.muster.operations.operate.leader;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.NodeStatus;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The preconditions of a change of the leader. Each has its own error code. */
public final class LeaderChangeChecks
{
    /** The conditions that can hold a moment later. */
    private static final Set<ErrorCode> TEMPORARY = Set.of(ErrorCode.NOBODY_LEADS, ErrorCode.MASTER_DOWN,
        ErrorCode.REPLICA_BEHIND, ErrorCode.SNAPSHOT_RUNNING, ErrorCode.LEADER_CHANGED_RECENTLY,
        ErrorCode.OPERATION_RUNNING, ErrorCode.REPLICAS_UNREACHABLE);
    private static final long RETRY_MS = 100;
    /** A master that is behind is refused, unless it applies the difference within this time. */
    private static final long BEHIND_MS = 50;
    private static final long TERM_MS_MIN = 5_000;
    private static final double MS_PER_S = 1_000;

    private final Supplier<MasterStates> reader;
    private final Supplier<Optional<String>> runningOperation;
    private volatile String obstacle = "the masters have not replied yet";

    /**
     * The conditions that an operator has set for a change.
     *
     * @param isForced       true if another master may be down.
     * @param expectedLeader null for any leader.
     * @param expectedTerm   null for any term.
     */
    public record Conditions(long waitNs, boolean isForced, String expectedLeader, Long expectedTerm)
    {
    }

    /**
     * @param reader           reads the current states.
     * @param runningOperation describes the operation that is running, if there is one.
     */
    public LeaderChangeChecks(final Supplier<MasterStates> reader, final Supplier<Optional<String>> runningOperation)
    {
        this.reader = reader;
        this.runningOperation = runningOperation;
    }

    /**
     * Reads the states until the change is possible, at most for the time of {@code --wait}.
     *
     * @param target the next leader, or null if it can be any other master.
     * @return the states that were checked.
     * @throws CodedException with the condition that does not hold.
     */
    public MasterStates await(final String target, final Conditions conditions)
    {
        final long deadlineNs = System.nanoTime() + conditions.waitNs;
        while (true)
        {
            final MasterStates states = reader.get();
            try
            {
                check(states, target, conditions);
                return states;
            }
            catch (final CodedException refusal)
            {
                if (!TEMPORARY.contains(refusal.error()) || System.nanoTime() - deadlineNs >= 0)
                {
                    throw refusal;
                }
                obstacle = refusal.getMessage();
            }
            Await.delay(RETRY_MS);
        }
    }

    /** Returns the reason for which {@link #await} waits. Any thread may call this. */
    public String obstacle()
    {
        return "waiting: " + obstacle;
    }

    private void check(final MasterStates states, final String target, final Conditions conditions)
    {
        final MasterState named = target == null ? null : states.named(target);
        final MasterState leader = states.leader();
        requireExpected(states, conditions);
        if (leader.equals(named))
        {
            throw new CodedException(ErrorCode.ALREADY_LEADER, named.name() + " leads already, for " +
                seconds(leader.number(NodeStatus.TERM_AGE_MS)) + " (term " + states.term() + ")");
        }
        final MasterState candidate = named == null && conditions.isForced ? states.bestFollower() : named;
        for (final MasterState master : states.all())
        {
            final boolean isCandidate = candidate == null ? !master.equals(leader) : master.equals(candidate);
            requireInService(master, conditions.isForced && !isCandidate);
            requireEqualState(leader, master);
            if (isCandidate)
            {
                requireLevel(states, master);
            }
        }
        requireQuiet(states, leader);
    }

    private static void requireExpected(final MasterStates states, final Conditions conditions)
    {
        final String leader = states.leader().name();
        if (conditions.expectedLeader != null && !conditions.expectedLeader.equals(leader) ||
            conditions.expectedTerm != null && conditions.expectedTerm != states.term())
        {
            throw new CodedException(ErrorCode.STATE_CHANGED,
                leader + " leads in term " + states.term() + ", which is not what you expected");
        }
    }

    private static void requireInService(final MasterState master, final boolean isOptional)
    {
        if (!master.isInService() && !isOptional)
        {
            throw new CodedException(ErrorCode.MASTER_DOWN, master.name() + master.absence() +
                "; a change of the leader would now take as long as a crash");
        }
    }

    /** The pages show the digest of the same position, unless a second of the log has ended between two reads. */
    private static void requireEqualState(final MasterState leader, final MasterState master)
    {
        final long position = leader.number("digest_position");
        if (position != 0 && position == master.number("digest_position") &&
            leader.number("digest") != master.number("digest"))
        {
            throw new CodedException(ErrorCode.REPLICAS_DIFFER,
                leader.name() + " and " + master.name() + " have different data at log position " + position);
        }
    }

    private void requireLevel(final MasterStates states, final MasterState master)
    {
        final long behind = states.behindBytes(master);
        if (behind <= NodeStatus.BEHIND_BYTES_MAX)
        {
            return;
        }
        Await.delay(BEHIND_MS);
        final long applied = reader.get().named(master.name()).position() - master.position();
        if (applied < behind)
        {
            throw new CodedException(ErrorCode.REPLICA_BEHIND, master.name() + " is " + MasterStates.size(behind) +
                " behind the leader, and catches up " +
                MasterStates.size(Math.max(0, applied) * TimeUnit.SECONDS.toMillis(1) / BEHIND_MS) + " a second");
        }
    }

    private void requireQuiet(final MasterStates states, final MasterState leader)
    {
        if (states.all().stream().anyMatch((master) -> master.number("snapshot_unfinished") == 1))
        {
            throw new CodedException(ErrorCode.SNAPSHOT_RUNNING, "the masters write a snapshot");
        }
        final long ageMs = leader.number(NodeStatus.TERM_AGE_MS);
        if (ageMs < TERM_MS_MIN)
        {
            throw new CodedException(ErrorCode.LEADER_CHANGED_RECENTLY, "the leader has changed " + seconds(ageMs) +
                " ago; the next change is possible in " + seconds(TERM_MS_MIN - ageMs));
        }
        runningOperation.get().ifPresent((operation) ->
        {
            throw new CodedException(ErrorCode.OPERATION_RUNNING, operation + " is running");
        });
    }

    private static String seconds(final long ms)
    {
        return String.format(Locale.ROOT, "%.1f s", ms / MS_PER_S);
    }
}
