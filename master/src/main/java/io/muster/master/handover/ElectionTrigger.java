package io.muster.master.handover;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.muster.node.peer.RetriedPublication;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes the consensus module of this process enter an election, by a request for a vote in a later term. That is what
 * a leader receives from a follower that has lost it, and it answers by an election.
 * <p>
 * The request names no candidate and an empty log. If an election is already running, no replica votes for it and it
 * does not count against any candidate.
 */
public final class ElectionTrigger implements ElectionStarter
{
    private static final int NO_MEMBER = -1;
    private static final long NO_TERM = -1;
    private static final int REQUEST_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH;

    private final Aeron aeron;
    private final String channel;
    private RetriedPublication publication;

    /** @param consensusEndpoint of this replica. */
    public ElectionTrigger(final Aeron aeron, final String consensusEndpoint)
    {
        this.aeron = aeron;
        channel = "aeron:udp?term-length=64k|endpoint=" + consensusEndpoint;
    }

    /** Sends the request, as soon as there is a connection. A stream that the driver refuses is added again later. */
    @Override
    public boolean fire(final long termId)
    {
        if (publication == null)
        {
            publication =
                RetriedPublication.addAsync(aeron, channel, ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT);
        }
        return publication.poll() && publication.offer(request(termId + 1), 0, REQUEST_BYTES);
    }

    /** Returns the request that ends every term before the given term. */
    public static DirectBuffer request(final long termId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[REQUEST_BYTES]);
        new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(NO_TERM)
            .logPosition(0)
            .candidateTermId(termId)
            .candidateMemberId(NO_MEMBER)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        return buffer;
    }

    /** Closes the connection; the next {@link #fire} opens another one. */
    @Override
    public void close()
    {
        CloseHelper.close(publication);
        publication = null;
    }
}
