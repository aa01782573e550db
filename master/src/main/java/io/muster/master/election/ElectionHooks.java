package io.muster.master.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.muster.master.handover.DamagedLog;
import io.muster.master.handover.NominationDelay;

import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The objects that the consensus module shares with the service.
 *
 * @param nominationDelay determines the candidate of a handover.
 * @param watch           detects a consensus module that waits forever.
 * @param agent           must be attached to the launched module.
 * @param damagedLog      must get the errors of the archive.
 */
public record ElectionHooks(
    NominationDelay nominationDelay, ConsensusWatch watch, ConsensusAgent agent, DamagedLog damagedLog)
{
    /** Creates the objects for one process. */
    public ElectionHooks()
    {
        this(new NominationDelay(), new ConsensusWatch(), new ConsensusAgent(), new DamagedLog());
    }

    /** Lets a consensus module use them. @param isPortClosed true for the consensus endpoint of a dead member. */
    public ConsensusModule.Context addTo(final ConsensusModule.Context context, final Predicate<String> isPortClosed)
    {
        return context.random(nominationDelay).threadFactory(agent::newThread)
            .clusterTimeConsumerSupplier((concluded) -> cycles(concluded, isPortClosed));
    }

    /** Returns the listener for the duty cycles of a module that is being created. */
    private LongConsumer cycles(final ConsensusModule.Context context, final Predicate<String> isPortClosed)
    {
        nominationDelay.relativeTo(context::electionTimeoutNs);
        final Supplier<ElectionState> state = () -> ElectionState.get(context.electionStateCounter());
        final int[] memberIds =
            Stream.of(ClusterMember.parse(context.clusterMembers())).mapToInt(ClusterMember::id).toArray();
        final DeadLeader deadLeader = new DeadLeader(context.clusterMemberId(), memberIds,
            context.leaderHeartbeatIntervalNs(), nominationDelay, agent::electWithout);
        final TermPatience patience = new TermPatience(context.leaderHeartbeatTimeoutNs(),
            (timeoutNs) -> agent.setSilenceTimeout(deadLeader.silenceTimeoutNs(timeoutNs)));
        final VoteGuard guard = new VoteGuard(context.clusterMemberId(), context.nodeStateFile(), state, agent::offer);
        final CommitWait commitWait = new CommitWait();
        agent.intercept((handler) -> commitWait.before(guard.before(handler)));
        return watch.before(new ElectionBackoff(context).andThen((cycleMs) ->
        {
            guard.onCycle();
            commitWait.onCycle(state.get() == ElectionState.FOLLOWER_REPLAY && !agent.hasCommitPosition(), cycleMs);
            final boolean isInTerm = state.get() == ElectionState.CLOSED;
            final ClusterMember leader = agent.leader();
            deadLeader.onCycle(isInTerm, leader.id(), isPortClosed.test(leader.consensusEndpoint()));
            patience.onCycle(isInTerm, context.commitPositionCounter().get(), cycleMs);
        }));
    }
}
