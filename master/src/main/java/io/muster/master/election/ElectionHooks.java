package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import io.muster.master.handover.NominationDelay;

/**
 * The objects that the consensus module shares with the service.
 *
 * @param nominationDelay determines the candidate of a handover.
 * @param watch           detects a consensus module that waits forever.
 */
public record ElectionHooks(NominationDelay nominationDelay, ConsensusWatch watch)
{
    /** Creates the objects for one process. */
    public ElectionHooks()
    {
        this(new NominationDelay(), new ConsensusWatch());
    }

    /** Lets a consensus module use them. */
    public ConsensusModule.Context addTo(final ConsensusModule.Context context)
    {
        return context.random(nominationDelay)
            .clusterTimeConsumerSupplier((concluded) ->
            {
                nominationDelay.relativeTo(concluded::electionTimeoutNs);
                return watch.before(new ElectionBackoff(concluded));
            });
    }
}
