package io.muster.master.conversion;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.error.ErrorCode;
import org.agrona.collections.Int2IntHashMap;

/**
 * The releases of the other replicas, known by the schema version of their last message. They tell a full stop from a
 * roll: raising the level would stop every replica of an earlier release. The service's thread owns this class.
 */
public final class PeerReleases
{
    private static final int UNKNOWN = -1;

    private final Int2IntHashMap versions = new Int2IntHashMap(UNKNOWN);
    private final int[] peerIds;

    /** @param peerIds member ids of the other replicas. */
    public PeerReleases(final int[] peerIds)
    {
        this.peerIds = peerIds;
    }

    /** Notes a message of another replica. */
    public void onMessage(final int memberId, final int schemaVersion)
    {
        versions.put(memberId, schemaVersion);
    }

    /**
     * Checks that an old log may be converted. Call it only at the end of that log, because a replay may still reach
     * an entry that raises the level.
     *
     * @return true if a majority of the replicas is known to run this release or a later one.
     * @throws io.muster.node.error.CodedException CLUSTER_TOO_OLD if a replica runs an earlier release.
     */
    public boolean checkConversion(final int featureLevel)
    {
        int present = 1;
        for (final int peerId : peerIds)
        {
            final int version = versions.get(peerId);
            if (version != UNKNOWN && version < FeatureLevel.NEWEST)
            {
                throw ErrorCode.CLUSTER_TOO_OLD.exception("master " + peerId + " runs an earlier release at " +
                    "feature level " + featureLevel + ", and a roll needs " + FeatureLevel.FLOOR +
                    "; finalize on 0.5, or stop everything");
            }
            present += version == UNKNOWN ? 0 : 1;
        }
        return 2 * present > peerIds.length + 1;
    }
}
