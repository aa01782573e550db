package io.muster.failover.rating;

import io.muster.codecs.BackfillSeatEncoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonValue;
import io.muster.match.queue.QueueInspector;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingBook;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static io.muster.failover.rating.RatedNode.DUEL;
import static io.muster.failover.rating.RatedNode.RANKED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AccountRatingsTest
{
    private static final long ANN = 101;
    private static final long BOB = 102;
    private static final long CID = 103;

    private final RatedCluster cluster = new RatedCluster();
    private final RatedNode first = cluster.start(31);
    private final RatedNode second = cluster.start(32);

    @Test
    void shouldStoreAResultOnceAlthoughBothNodesApplyIt()
    {
        cluster.report(RANKED, BOB, ANN);
        cluster.report(DUEL, ANN, BOB);
        cluster.run(1_000);

        assertEquals("1662 after 1", summary(ANN, DUEL));
        assertEquals("1338 after 1", summary(BOB, DUEL));
        assertEquals("1338 after 1", summary(ANN, RANKED));
        assertEquals(0, first.agent.host.ratings.count(), "the file has visitors only");
    }

    /** Visitors play the same matches in another cluster, where nothing fails. */
    @Test
    void shouldReachTheRatingsOfVisitorsDespiteLossesRestartsAndOutages()
    {
        final RatedCluster visitors = new RatedCluster();
        final RatingBook expected = visitors.start(31).agent.host.ratings;
        final Random random = new Random(2);
        final List<Long> accounts = LongStream.rangeClosed(1, 12).boxed().collect(Collectors.toList());
        final long[] games = new long[accounts.size() + 1];
        cluster.faultPercent = 15;
        for (int match = 0; match < 200; match++)
        {
            Collections.shuffle(accounts, random);
            final long[] players = accounts.stream().limit(2 + random.nextInt(3)).mapToLong((id) -> id).toArray();
            Arrays.stream(players).forEach((id) -> games[(int)id]++);
            cluster.report(DUEL, players);
            visitors.report(DUEL, Arrays.stream(players).map((id) -> -id).toArray());
            cluster.store.setAway(match % 50 > 40);
            if (random.nextInt(20) == 0)
            {
                cluster.start(31 + random.nextInt(3));
            }
            cluster.run(random.nextInt(3_000));
        }
        cluster.store.setAway(false);
        cluster.faultPercent = 0;
        cluster.run(60_000);

        for (final long id : accounts)
        {
            final Rating rating = expected.of(DUEL, id, 0);
            assertTrue(cluster.document(id, DUEL).startsWith("{\"mean\":" + rating.mean() + ",\"deviation\":" +
                rating.deviation() + ",\"volatility\":" + rating.volatility() + ",\"games\":" + games[(int)id] + ","),
                () -> cluster.document(id, DUEL) + " instead of " + rating);
        }
        cluster.nodes.values().forEach((node) -> assertEquals(0, node.agent.host.ratings.waiting()));
    }

    @Test
    void shouldKeepResultsThroughAnOutageAndARestartWhileOtherVisitorsAreRated()
    {
        cluster.store.setAway(true);
        cluster.report(DUEL, ANN, -1);
        cluster.report(DUEL, -2, -3);
        cluster.run(3_000);
        assertEquals(1_662, Math.round(first.agent.host.ratings.of(DUEL, 2, 0).mean()));
        assertEquals(Rating.NEW_PLAYER, first.agent.host.ratings.of(DUEL, 1, 0));

        final List<RatedNode> restarted = List.of(cluster.start(31), cluster.start(32));
        cluster.store.setAway(false);
        cluster.run(2_000);

        assertEquals("1662 after 1", summary(ANN, DUEL));
        for (final RatedNode node : restarted)
        {
            assertEquals(1_338, Math.round(node.agent.host.ratings.of(DUEL, 1, 0).mean()));
            assertEquals(1_662, Math.round(node.agent.host.ratings.of(DUEL, 2, 0).mean()));
        }
    }

    @Test
    void shouldLeaveResultsInTheMasterWhenTooManyWait()
    {
        cluster.nodes.remove(32);
        cluster.store.setAway(true);
        cluster.report(DUEL, ANN, BOB);
        IntStream.range(0, 32_770).forEach((i) -> cluster.report(DUEL, -1, -2));
        cluster.report(DUEL, CID, BOB);
        cluster.run(1_000);
        assertEquals(65_536, first.agent.host.ratings.resultSeq());

        cluster.store.setAway(false);
        cluster.run(2_000);

        assertTrue(summary(BOB, DUEL).endsWith("after 2"));
    }

    @Test
    void shouldApplyTheResultsThatARestoredMasterNumbersAgain()
    {
        IntStream.range(0, 3).forEach((i) -> cluster.report(DUEL, ANN, BOB));
        cluster.run(2_000);

        cluster.restoreMaster(2);
        cluster.run(100);
        cluster.store.setAway(true);
        cluster.report(DUEL, BOB, ANN);
        List.of(31, 32).forEach(cluster::start);
        cluster.store.setAway(false);
        cluster.run(1_000);
        assertTrue(summary(ANN, DUEL).endsWith("after 4"));

        cluster.start(33);
        cluster.run(1_000);
        assertTrue(summary(ANN, DUEL).endsWith("after 4"), "a node without a file reads all results again");
    }

    @Test
    void shouldRateTheOthersIfAnAccountIsDeletedOrRejected()
    {
        cluster.store.erase(BOB).join();
        cluster.store.setRejected(CID, true);
        cluster.report(DUEL, ANN, BOB);
        cluster.report(DUEL, ANN, CID);
        cluster.run(2_000);

        assertTrue(summary(ANN, DUEL).endsWith("after 2"));
        assertEquals("", cluster.document(BOB, DUEL) + cluster.document(CID, DUEL));
        assertEquals(0, second.agent.host.ratings.waiting());
    }

    @Test
    void shouldGiveATicketTheStoredRatingAlsoIfAWorldNodeIsSilentOrAResultIsUnderWay()
    {
        cluster.report(DUEL, ANN, BOB);
        cluster.run(1_000);
        final RatedNode restarted = cluster.start(31);
        for (final int silentId : List.of(41, 42))
        {
            cluster.silentWorldNodeId = silentId;
            final RatedNode node = cluster.start(32);
            node.offer(DUEL, 1, ANN);
            cluster.run(1_300);
            assertEquals("1662", node.tickets.get(1L));
        }
        cluster.silentWorldNodeId = 0;

        cluster.report(DUEL, BOB, ANN);
        restarted.offer(DUEL, 2, BOB);
        restarted.offer(DUEL, BOB, 0);
        cluster.run(500);

        assertEquals(summary(BOB, DUEL), restarted.tickets.get(2L) + " after 2");
        assertEquals("1500", restarted.tickets.get(BOB), "a visitor whose key is the id of an account");
    }

    @Test
    void shouldLetTicketsGoOnWithoutTheStore()
    {
        cluster.store.setAway(true);
        first.offer(DUEL, 1, ANN);
        cluster.run(150);
        assertEquals("1500", first.tickets.get(1L));

        cluster.faultPercent = 100;
        first.offer(DUEL, 2, BOB);
        cluster.run(1_400);
        assertNull(first.tickets.get(2L));
        cluster.run(200);
        assertEquals("1500", first.tickets.get(2L));

        first.onSlots();
        first.offer(DUEL, 3, CID);
        cluster.run(50);
        assertEquals("1500", first.tickets.get(3L));
    }

    @Test
    void shouldReadTheRatingsOfARunningInstanceBeforeItIsFilled()
    {
        cluster.report(DUEL, ANN, BOB);
        cluster.run(1_000);
        final RatedNode node = cluster.start(31);
        final DirectBuffer attributes = new PlayerAttributes().encode();
        node.onEvent((buffer, header) -> new BackfillSeatEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(5)
            .queue(DUEL).userId(1).accountId(ANN).players((short)1).seatsFree((short)3).region("")
            .putAttributes(attributes, 0, attributes.capacity()).limit());
        final QueueInspector queue = new QueueInspector(node.agent.queues.get(DUEL));
        assertEquals(0, queue.status().get("backfills").asInt());

        cluster.run(150);

        assertEquals(1, queue.status().get("backfills").asInt());
    }

    @Test
    void shouldRefuseAVisitorInAQueueThatRequiresAnAccount()
    {
        first.offer(RANKED, 1, 0);
        first.offer(RANKED, 2, ANN);
        cluster.run(200);

        assertEquals(Map.of(1L, "ACCOUNT_REQUIRED", 2L, "1500"), first.tickets);
    }

    private String summary(final long accountId, final long queue)
    {
        final JsonValue json = JsonDocument.of("rating", cluster.document(accountId, queue)).root();
        return Math.round(json.get("mean").number()) + " after " + (long)json.get("games").number();
    }
}
