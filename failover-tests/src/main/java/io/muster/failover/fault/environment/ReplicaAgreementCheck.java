package io.muster.failover.fault.environment;

import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the replicas have the same digest at one position, as their status pages show it. The values of a page
 * are read one by one, so a digest counts only if two reads in a row are equal.
 */
public final class ReplicaAgreementCheck
{
    private static final long AGREEMENT_MAX_MS = 30_000;
    private static final String DIGEST = "digest";
    private static final String DIGEST_POSITION = "digest_position";
    private static final String DISAGREEMENTS = "disagreements_total";

    private final FaultyCluster cluster;
    private final boolean mayDisagree;
    private final Map<Long, Map<LocalNode, Long>> digests = new HashMap<>();
    private final Map<LocalNode, String> last = new HashMap<>();
    private String difference;

    /** @param mayDisagree true if the replicas may have had different results for a while. */
    public ReplicaAgreementCheck(final FaultyCluster cluster, final boolean mayDisagree)
    {
        this.mayDisagree = mayDisagree;
        this.cluster = cluster;
    }

    /** Describes the disagreement, or empty once all masters were seen at one position with one digest. */
    public Optional<String> violation()
    {
        final boolean agreed = Await.within(AGREEMENT_MAX_MS, () -> compare() || difference != null);
        if (difference != null)
        {
            return Optional.of(difference);
        }
        return agreed ? Optional.empty() :
            Optional.of("the replicas were not seen at one position with one digest within 30 s");
    }

    private boolean compare()
    {
        final List<LocalNode> masters = cluster.masters();
        for (final LocalNode master : masters)
        {
            cluster.processes().status(master).ifPresent((status) -> onStatus(master, status));
        }
        return digests.values().stream().anyMatch((byNode) -> byNode.size() == masters.size());
    }

    private void onStatus(final LocalNode master, final NodeStatus status)
    {
        final long position = status.number(DIGEST_POSITION);
        final long digest = status.number(DIGEST);
        if (!mayDisagree && status.number(DISAGREEMENTS) != 0)
        {
            difference = master + " has counted " + status.number(DISAGREEMENTS) + " disagreements";
        }
        final String shown = position + " " + digest;
        if (shown.equals(last.put(master, shown)) && position != 0)
        {
            final Map<LocalNode, Long> digestsAtPosition = digests.computeIfAbsent(position, (key) -> new HashMap<>());
            digestsAtPosition.put(master, digest);
            final Set<Long> different = new HashSet<>(digestsAtPosition.values());
            if (different.size() > 1)
            {
                difference = "the replicas differ at position " + position + ": " + digestsAtPosition;
            }
        }
    }
}
