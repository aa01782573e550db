package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.muster.master.handover.NominationDelay;

/**
 * The objects that the consensus module shares with the service.
 *
 * @param nominationDelay determines the candidate of a handover.
 * @param watch           detects a consensus module that waits forever.
 * @param silenceTimeout  must be applied to the launched module.
 */
public record ElectionHooks(NominationDelay nominationDelay, ConsensusWatch watch, SilenceTimeout silenceTimeout)
{
    /** Creates the objects for one process. */
    public ElectionHooks()
    {
        this(new NominationDelay(), new ConsensusWatch(), new SilenceTimeout());
    }

    /** Lets a consensus module use them. */
    public ConsensusModule.Context addTo(final ConsensusModule.Context context)
    {
        return context.random(nominationDelay)
            .clusterTimeConsumerSupplier((concluded) ->
            {
                nominationDelay.relativeTo(concluded::electionTimeoutNs);
                final TermPatience patience = new TermPatience(concluded.leaderHeartbeatTimeoutNs(), silenceTimeout);
                return watch.before(new ElectionBackoff(concluded).andThen((cycleMs) -> patience.onCycle(
                    ElectionState.get(concluded.electionStateCounter()) == ElectionState.CLOSED,
                    concluded.commitPositionCounter().get(), cycleMs)));
            });
    }
}
