package io.muster.master.cluster;

import io.aeron.Publication;
import io.aeron.Subscription;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.node.Await;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("masters")
class ClusterIT
{
    private static final int USERS = 200;

    private final TestDriver driver = new TestDriver();
    private MasterCluster cluster;

    @TempDir
    static Path dir;

    @BeforeAll
    void start()
    {
        cluster = new MasterCluster(dir, Map.of("master.queryWait", "3s")).start();
    }

    @AfterAll
    void stop()
    {
        CloseHelper.closeAll(cluster, driver);
    }

    @Test
    void shouldApplyEveryCommandOnceAndSendItsEventOnce()
    {
        try (ScriptedNode node = node(1))
        {
            node.register(1);
            enter(node, USERS);
            node.offer(2, List.of(EncodedCommands.userEnter(0, "user-1-0"), EncodedCommands.userEnter(1, "user-1-1")));
            node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, USERS);
            for (int i = 0; i < node.received.size(); i++)
            {
                assertEquals(i + 1, node.received.get(i).eventSeq());
            }
        }
    }

    @Test
    void shouldRefuseAnUnknownNode()
    {
        try (ScriptedNode node = node(2))
        {
            node.setIncarnation(1);
            node.offer(2, List.of(EncodedCommands.userEnter(1, "nobody")));
            node.await("a refusal", () -> !node.refusals.isEmpty());

            assertEquals(RefusalCode.NODE_UNKNOWN, node.refusals.get(0));
        }
    }

    @Test
    void shouldRefuseAnIncarnationAfterALaterOne()
    {
        try (ScriptedNode earlier = node(3); ScriptedNode later = node(3))
        {
            earlier.register(1);
            earlier.awaitApplied();
            later.register(2);
            later.awaitApplied();
            assertEquals(RefusalCode.NODE_ID_IN_USE, later.refusals.get(0), "while the earlier process was running");
            earlier.await("a refusal", () -> !earlier.refusals.isEmpty());

            assertEquals(RefusalCode.INCARNATION_STALE, earlier.refusals.get(0));
        }
    }

    @Test
    void shouldResendUnacknowledgedEvents()
    {
        try (ScriptedNode node = node(4))
        {
            node.stopAcknowledging();
            node.register(1);
            enter(node, 10);
            node.awaitApplied();

            node.await("events that are sent again", () -> node.batchesWithin(100) > 0);
            node.startAcknowledging();
            node.await("silence", () -> node.batchesWithin(1_000) == 0);
        }
    }

    @Test
    void shouldFindAUserOnAFollowerAfterItsEvent()
    {
        final int follower = cluster.awaitFollower();
        try (ScriptedNode node = node(5);
            Subscription results = driver.aeron.addSubscription(
                "aeron:udp?endpoint=" + node.eventEndpoint, StreamIds.QUERY_RESULTS);
            Publication queries = driver.aeron.addPublication(
                "aeron:udp?endpoint=" + cluster.queryEndpoint(follower), StreamIds.QUERIES))
        {
            node.register(1);
            node.awaitApplied();
            awaitConnections(node, queries, results);

            for (int i = 0; i < 20; i++)
            {
                node.send(EncodedCommands.userEnter(i, "asker-" + i));
                node.awaitApplied();
                final UserFoundDecoder found = findUser(queries, results, node, lastUserId(node), node.position());
                assertEquals(lastUserId(node), found.userId());
                assertTrue(found.position() >= node.position());
            }
        }
    }

    @Test
    void shouldFindRecordsOnAFollowerAfterTheirEvents()
    {
        final int follower = cluster.awaitFollower();
        try (ScriptedNode node = node(7);
            Subscription results = driver.aeron.addSubscription(
                "aeron:udp?endpoint=" + node.eventEndpoint, StreamIds.QUERY_RESULTS);
            Publication queries = driver.aeron.addPublication(
                "aeron:udp?endpoint=" + cluster.queryEndpoint(follower), StreamIds.QUERIES))
        {
            node.register(1);
            node.awaitApplied();
            awaitConnections(node, queries, results);

            for (int i = 0; i < 20; i++)
            {
                node.send(EncodedCommands.userEnter(i, "finder-" + i));
                node.awaitApplied();
                final FindRecordsBuilder query = new FindRecordsBuilder("users").text("name", "finder-" +
                    i).equal("node", node.nodeId);
                final QueryResult found = find(queries, results, node, query);
                assertEquals(1, found.rows.size(), "finder-" + i);
                assertTrue(found.rows.get(0).contains(" name=finder-" + i + " "), found.rows::toString);
            }
            final FindRecordsBuilder explained = new FindRecordsBuilder("users").equal("node", node.nodeId).explained();
            final String plan = find(queries, results, node, explained).explanation;
            assertTrue(plan.startsWith("users: group index on node, about 20 of "), plan);
            assertEquals(RefusalCode.FIELD_UNKNOWN,
                find(queries, results, node, new FindRecordsBuilder("users").equal("colour", 1)).code);
        }
    }

    private static void awaitConnections(final ScriptedNode node, final Publication queries, final Subscription results)
    {
        node.await("connected replicas", () -> queries.isConnected() && results.imageCount() == MasterCluster.MEMBERS);
    }

    private static QueryResult find(
        final Publication queries,
        final Subscription results,
        final ScriptedNode node,
        final FindRecordsBuilder query)
    {
        final DirectBuffer message = query.by(node.nodeId, node.position()).encoded(QueryResult.QUERY_ID);
        final byte[] bytes = new byte[query.length()];
        message.getBytes(0, bytes);
        offer(queries, bytes);
        return new QueryResult(new UnsafeBuffer(receive(results, node)), node.position());
    }

    @Test
    void shouldRefuseAQueryWhosePositionIsNotReached()
    {
        try (ScriptedNode node = node(6);
            Subscription results = driver.aeron.addSubscription(
                "aeron:udp?endpoint=" + node.eventEndpoint, StreamIds.QUERY_RESULTS);
            Publication queries = driver.aeron.addPublication(
                "aeron:udp?endpoint=" + cluster.queryEndpoint(cluster.awaitFollower()), StreamIds.QUERIES))
        {
            node.register(1);
            node.awaitApplied();
            awaitConnections(node, queries, results);
            offer(queries, new byte[]{1, 2, 3});
            offer(queries, EncodedCommands.findUser(7, Long.MAX_VALUE, node.nodeId, 1));

            final UnsafeBuffer result = new UnsafeBuffer(receive(results, node));
            final QueryRefusedDecoder refused = new QueryRefusedDecoder().wrapAndApplyHeader(
                result, 0, new MessageHeaderDecoder());
            assertEquals(7, refused.queryId());
            assertEquals(RefusalCode.POSITION_NOT_REACHED, refused.code());
        }
    }

    private ScriptedNode node(final int nodeId)
    {
        return new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), nodeId);
    }

    private static void enter(final ScriptedNode node, final int users)
    {
        for (int i = 0; i < users; i++)
        {
            node.send(EncodedCommands.userEnter(i, "user-" + node.nodeId + "-" + i));
            node.poll();
        }
    }

    /** Other events may follow that of the user: the leases of the nodes of earlier tests expire. */
    private static long lastUserId(final ScriptedNode node)
    {
        final byte[] message = node.received.stream()
            .filter((event) -> event.templateId() == UserEnteredDecoder.TEMPLATE_ID)
            .reduce((earlier, later) -> later).orElseThrow().message();
        return new UserEnteredDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder()).userId();
    }

    private static UserFoundDecoder findUser(
        final Publication queries,
        final Subscription results,
        final ScriptedNode node,
        final long userId,
        final long position)
    {
        offer(queries, EncodedCommands.findUser(userId, position, node.nodeId, userId));
        return new UserFoundDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(receive(results, node)), 0, new MessageHeaderDecoder());
    }

    private static void offer(final Publication publication, final byte[] message)
    {
        Await.until(10, () -> "a query to go", () -> publication.offer(new UnsafeBuffer(message)) > 0);
    }

    private static byte[] receive(final Subscription results, final ScriptedNode node)
    {
        final ExpandableArrayBuffer received = new ExpandableArrayBuffer();
        final int[] length = new int[1];
        node.await("a result", () -> results.poll((buffer, offset, bytes, header) ->
        {
            received.putBytes(0, buffer, offset, bytes);
            length[0] = bytes;
        }, 1) > 0);
        final byte[] message = new byte[length[0]];
        received.getBytes(0, message);
        return message;
    }
}
