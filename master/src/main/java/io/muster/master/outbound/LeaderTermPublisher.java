package io.muster.master.outbound;

import io.muster.codecs.LeaderTermEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * Sends the leadership term to each node once, when this replica becomes leader. Aeron Cluster notifies its clients of
 * a new leader, but not if the leader's process has just started. It then closes every session, and an idle node would
 * only notice when its lease expires. The service's thread owns this class.
 */
public final class LeaderTermPublisher
{
    private static final long NO_TERM = -1;
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + LeaderTermEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
    private final LeaderTermEncoder leaderTerm =
        new LeaderTermEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private final NodeView nodes;
    private final EventPublications publications;
    private final long[] sentTermIds;
    private long leadershipTermId = NO_TERM;

    public LeaderTermPublisher(final NodeView nodes, final EventPublications publications)
    {
        this.nodes = nodes;
        this.publications = publications;
        sentTermIds = new long[EngineSettings.NODES_MAX];
        Arrays.fill(sentTermIds, NO_TERM);
    }

    /** Starts a leadership term, whichever replica leads it. */
    public void onTerm(final long newLeadershipTermId)
    {
        leadershipTermId = newLeadershipTermId;
    }

    /** Sends the term to all reachable nodes that have not received it. @return the number of messages sent. */
    public int publish(final boolean isLeader)
    {
        if (!isLeader)
        {
            return 0;
        }

        int sent = 0;
        for (int i = 0; i < publications.count(); i++)
        {
            final int slot = publications.slot(i);
            if (sentTermIds[slot] != leadershipTermId && publish(slot, publications.publication(slot)))
            {
                sentTermIds[slot] = leadershipTermId;
                sent++;
            }
        }
        return sent;
    }

    private boolean publish(final int slot, final EventPublication publication)
    {
        leaderTerm.leadershipTermId(leadershipTermId).nodeId(nodes.nodeId(slot));
        return publication != null && publication.hasRoom() && publication.offer(buffer, LENGTH);
    }
}
