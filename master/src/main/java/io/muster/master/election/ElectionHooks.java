package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.logbuffer.FragmentHandler;
import io.muster.master.handover.NominationDelay;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The objects that the consensus module shares with the service.
 *
 * @param nominationDelay determines the candidate of a handover.
 * @param watch           detects a consensus module that waits forever.
 * @param agent           must be attached to the launched module.
 */
public record ElectionHooks(NominationDelay nominationDelay, ConsensusWatch watch, ConsensusAgent agent)
{
    /** Creates the objects for one process. */
    public ElectionHooks()
    {
        this(new NominationDelay(), new ConsensusWatch(), new ConsensusAgent());
    }

    /** Lets a consensus module use them. */
    public ConsensusModule.Context addTo(final ConsensusModule.Context context)
    {
        return context.random(nominationDelay).clusterTimeConsumerSupplier((concluded) ->
        {
            nominationDelay.relativeTo(concluded::electionTimeoutNs);
            final Supplier<ElectionState> state = () -> ElectionState.get(concluded.electionStateCounter());
            final TermPatience patience =
                new TermPatience(concluded.leaderHeartbeatTimeoutNs(), agent::setSilenceTimeout);
            final VoteGuard guard = new VoteGuard(concluded.nodeStateFile(), state, agent::offer);
            final UnaryOperator<FragmentHandler> guarded = guard::before;
            return watch.before(new ElectionBackoff(concluded).andThen((cycleMs) ->
            {
                // An election ignores all messages in its first duty cycle.
                agent.interceptOnce(guarded);
                guard.onCycle();
                patience.onCycle(state.get() == ElectionState.CLOSED, concluded.commitPositionCounter().get(), cycleMs);
            }));
        });
    }
}
