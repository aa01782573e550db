package io.muster.failover.shared;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.client.FoundInstance;
import io.muster.client.InstanceFilter;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.RecordQuery;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players and operators find instances by the attributes and tags that their game sets, on any replica. */
@OnSharedCluster
class FindTest
{
    private final TestCluster cluster;

    FindTest(final SharedCluster shared)
    {
        cluster = shared.players;
    }

    @Test
    void shouldFindInstancesByTheirAttributes()
    {
        final TestPlayer ann = cluster.login("ann");
        final TestPlayer bob = cluster.login("bob");
        ann.player().create("arena", 4);
        bob.player().create("arena", 0);
        cluster.await(() -> ann.isSeated() && bob.isSeated(), ann, bob);

        final InstanceFilter small = InstanceFilter.ANY.word("hall", "small").number("ends-tick", 1,
            100_000).tag("fresh");
        awaitFound(ann, small, ann.player().instanceId());
        awaitFound(bob, InstanceFilter.ANY.word("hall", "large"), bob.player().instanceId());
        ann.find("arena", InstanceFilter.ANY.tag("ranked"));
        cluster.await(() -> ann.refused() != null, ann);
        assertEquals(RefusalCode.FIELD_UNKNOWN, ann.refused());

        for (final LocalNode master : cluster.processes.nodes(ProcessKind.MASTER))
        {
            // A replica that has not been queried before may be slightly behind.
            cluster.await(() -> query(master).size() == 1, ann);
            final ObjectNode row = query(master).get(0);
            assertEquals(ann.player().instanceId(), row.path("id").asLong());
            assertEquals("small", row.path("attributes").path("hall").asText());

            final RecordFinder plan = new RecordFinder(new Replicas(cluster.processes, List.of(master)));
            plan.find(new RecordQuery("users", "name=ann", null, true), 1);
            assertNotNull(plan.explanation());
            assertTrue(plan.explanation().startsWith("users: unique index on name"), plan.explanation());
        }
    }

    private List<ObjectNode> query(final LocalNode master)
    {
        final RecordFinder finder = new RecordFinder(new Replicas(cluster.processes, List.of(master)));
        finder.find(new RecordQuery("instances", "type=arena hall=small free=3", "ends-tick", false), 10);
        return finder.rows();
    }

    /** Repeats the search until the attributes, which the game sets after the start, have reached the master. */
    private void awaitFound(final TestPlayer player, final InstanceFilter filter, final long instanceId)
    {
        player.find("arena", filter);
        cluster.await(() ->
        {
            final List<FoundInstance> found = player.found();
            if (found != null && found.isEmpty())
            {
                player.find("arena", filter);
            }
            return found != null && !found.isEmpty();
        }, player);
        assertEquals(List.of(instanceId), player.found().stream().map(FoundInstance::instanceId).toList());
    }
}
