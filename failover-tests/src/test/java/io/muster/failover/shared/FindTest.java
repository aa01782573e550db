package io.muster.failover.shared;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.client.call.CallRefusedException;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.Messages.Find;
import io.muster.codecs.player.Messages.Find.ConditionsEntry;
import io.muster.codecs.player.Messages.Found;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.RecordQuery;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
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
        ann.player().rooms().create("arena", InstanceOptions.DEFAULT.seats(4));
        bob.player().rooms().create("arena");
        cluster.await(() -> ann.isSeated() && bob.isSeated(), ann, bob);

        awaitFound(ann, hall("small"), condition("ends-tick", ConditionTest.RANGE).low(1).high(100_000),
            condition("fresh", ConditionTest.TAGGED));
        awaitFound(bob, hall("large"));
        final CompletableFuture<Found> refused = find(ann, condition("ranked", ConditionTest.TAGGED));
        assertEquals(RefusalCode.FIELD_UNKNOWN,
            ((CallRefusedException)assertThrows(CompletionException.class, refused::join).getCause()).code());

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
    private void awaitFound(final TestPlayer player, final ConditionsEntry... conditions)
    {
        cluster.await(() -> !find(player, conditions).join().instances().isEmpty(), player);
        assertEquals(List.of(player.player().instanceId()),
            find(player, conditions).join().instances().stream().map(Found.InstancesEntry::instanceId).toList());
    }

    private CompletableFuture<Found> find(final TestPlayer player, final ConditionsEntry... conditions)
    {
        final CompletableFuture<Found> found =
            player.player().request(new Find().gameType("arena").instancesMax(100).conditions(List.of(conditions)));
        cluster.await(found::isDone, player);
        return found;
    }

    private static ConditionsEntry hall(final String word)
    {
        return condition("hall", ConditionTest.EQUAL).low(Keyword.of(word));
    }

    private static ConditionsEntry condition(final String field, final ConditionTest test)
    {
        return new ConditionsEntry().field(field).test(test);
    }
}
