package io.muster.node.link;

import com.sun.management.ThreadMXBean;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserFoundEncoder;
import io.muster.node.AeronFixture;
import io.muster.node.Await;
import io.muster.node.TestPorts;
import io.muster.node.capture.Capture;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.MasterMembers;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Queries to three scripted replicas over one media driver. */
class QueryClientTest implements QueryListener
{
    private static final int TOO_LONG = QueryClient.QUERY_BYTES_MAX + 1;

    private final AeronFixture fixture = new AeronFixture();
    private final String members = "0=127.0.0.1:" + TestPorts.freeBlock() + ",1=127.0.0.1:" + TestPorts.freeBlock() +
        ",2=127.0.0.1:" + TestPorts.freeBlock();
    private final LinkSettings settings = RecordingNode.settings(
        "master.members", members, "queries.max", "8", "queries.retry", "20ms", "queries.timeout", "60s");
    private final String resultEndpoint = "127.0.0.1:" + Preflight.resolveUdpPort("127.0.0.1", 0);
    private QueryClient queries =
        new QueryClient(settings, fixture.aeron, resultEndpoint, this, new Counters(), Capture.DISABLED.createRing());
    private final List<FakeReplica> replicas = new ArrayList<>();
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FindUserEncoder findUser = new FindUserEncoder();
    private final List<Long> completed = new ArrayList<>();
    private final List<RefusalCode> refused = new ArrayList<>();
    private final List<Long> timedOut = new ArrayList<>();
    private NanoClock clock = SystemNanoClock.INSTANCE;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(replicas);
        CloseHelper.closeAll(queries, fixture);
    }

    @Test
    void shouldDistributeQueriesAmongTheReplicas()
    {
        startReplicas(3);
        for (long queryId = 100; replicas.stream().anyMatch((replica) -> replica.asked.isEmpty()); queryId++)
        {
            sendAndAwait(queryId); // The client skips a replica until its own end is connected.
        }
        final long nowNs = clock.nanoTime();
        clock = () -> nowNs; // Without time, no query is sent again.

        LongStream.rangeClosed(1, 9).forEach(this::sendAndAwait);

        replicas.forEach((replica) -> assertEquals(3, replica.asked.stream().filter((id) -> id <= 9).count()));
    }

    private void sendAndAwait(final long queryId)
    {
        assertTrue(sendQuery(queryId));
        await("answered", () -> completed.contains(queryId));
    }

    @Test
    void shouldTryAnotherReplicaWhenOneDoesNotRespond()
    {
        startReplicas(1);
        sendQuery(1);
        sendQuery(2);
        sendQuery(3);

        await("all answered", () -> completed.size() == 3);
        assertEquals(List.of(), timedOut);
    }

    @Test
    void shouldStartWhileTheNameOfAReplicaHasNoAddress()
    {
        final QueryClient first = queries;
        queries = new QueryClient(
            RecordingNode.settings("master.members", members + ",3=stopped.invalid:20000", "queries.timeout", "60s"),
            fixture.aeron, resultEndpoint, this, new Counters(), Capture.DISABLED.createRing());
        first.close();
        startReplicas(3);
        for (long queryId = 1; queryId <= 4; queryId++)
        {
            sendQuery(queryId);
        }

        await("all answered", () -> completed.size() == 4);
    }

    @Test
    void shouldTryAnotherReplicaWhenOneIsBehindOrFull()
    {
        startReplicas(3);
        replicas.get(0).refuses = RefusalCode.QUERIES_FULL;
        replicas.get(1).refuses = RefusalCode.POSITION_NOT_REACHED;
        sendQuery(1);

        await("answered", () -> completed.equals(List.of(1L)));
        assertEquals(List.of(), refused);
    }

    @Test
    void shouldReturnARefusalThatIsTheSameOnEveryReplica()
    {
        startReplicas(3);
        replicas.forEach((replica) -> replica.refuses = RefusalCode.USER_UNKNOWN);
        sendQuery(1);

        await("refused", () -> refused.equals(List.of(RefusalCode.USER_UNKNOWN)));
    }

    @Test
    void shouldTimeOutQueriesAndAcceptNewOnes()
    {
        for (long queryId = 1; queryId <= 8; queryId++)
        {
            assertTrue(sendQuery(queryId));
        }
        assertFalse(sendQuery(9), "eight queries are pending");

        queries.poll(clock.nanoTime() + settings.queryTimeoutNs);
        await("timed out", () -> timedOut.size() == 8);
        assertTrue(sendQuery(9));
    }

    @Test
    void shouldRejectTooLongAndDuplicateQueries()
    {
        sendQuery(1);

        assertThrows(IllegalStateException.class, () -> sendQuery(1));
        assertThrows(IllegalArgumentException.class,
            () -> queries.send(new UnsafeBuffer(new byte[TOO_LONG]), 0, TOO_LONG, 2, clock.nanoTime()));
    }

    @Test
    void shouldNotAllocatePerQuery()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final UnsafeBuffer messages = new UnsafeBuffer(new byte[64]);
        final PendingQueries pending = new PendingQueries(64, 128);
        long allocated = 0;
        for (int warm = 0; warm < 2; warm++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 1; i < 50_000; i++)
            {
                pending.add(messages, 0, 64, i, i);
                if (i > 32)
                {
                    pending.remove(pending.find(i - 32));
                }
            }
            for (int i = 50_000 - 32; i < 50_000; i++)
            {
                pending.remove(pending.find(i));
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertTrue(allocated < 50_000, allocated + " bytes for 50,000 queries");
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder decoder = new MessageHeaderDecoder();
        if (templateId == QueryRefusedDecoder.TEMPLATE_ID)
        {
            refused.add(new QueryRefusedDecoder().wrapAndApplyHeader(buffer, offset, decoder).code());
        }
        else
        {
            completed.add(new UserFoundDecoder().wrapAndApplyHeader(buffer, offset, decoder).queryId());
        }
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        timedOut.add(queryId);
    }

    private boolean sendQuery(final long queryId)
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + findUser.wrapAndApplyHeader(query, 0, header)
            .queryId(queryId).position(0).userId(5).nodeId(RecordingNode.NODE_ID).encodedLength();
        return queries.send(query, 0, length, queryId, clock.nanoTime());
    }

    private void startReplicas(final int count)
    {
        for (final MasterMembers.Member member : settings.members.all().subList(0, count))
        {
            replicas.add(new FakeReplica(fixture.aeron, member.endpoint(MasterMembers.ReplicaPort.QUERIES),
                resultEndpoint));
        }
        await("the replicas are connected", () -> replicas.stream().allMatch(FakeReplica::isReached));
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        Await.until(what, condition, () ->
        {
            replicas.forEach(FakeReplica::poll);
            queries.poll(clock.nanoTime());
        });
    }

    private static final class FakeReplica implements AutoCloseable
    {
        RefusalCode refuses = RefusalCode.NONE;
        final List<Long> asked = new ArrayList<>();

        private final Subscription subscription;
        private final ExclusivePublication publication;
        private final UnsafeBuffer result = new UnsafeBuffer(new byte[128]);

        FakeReplica(final Aeron aeron, final String queryEndpoint, final String resultEndpoint)
        {
            subscription = aeron.addSubscription("aeron:udp?endpoint=" + queryEndpoint, StreamIds.QUERIES);
            publication = aeron.addExclusivePublication("aeron:udp?endpoint=" + resultEndpoint,
                StreamIds.QUERY_RESULTS);
        }

        boolean isReached()
        {
            return subscription.isConnected() && publication.isConnected();
        }

        void poll()
        {
            subscription.poll((buffer, offset, length, header) ->
            {
                final long queryId = new FindUserDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).queryId();
                asked.add(queryId);
                publication.offer(result, 0, MessageHeaderEncoder.ENCODED_LENGTH + encode(queryId));
            }, 10);
        }

        private int encode(final long queryId)
        {
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            return refuses == RefusalCode.NONE ?
                new UserFoundEncoder().wrapAndApplyHeader(result, 0, header).queryId(queryId).encodedLength() :
                new QueryRefusedEncoder().wrapAndApplyHeader(result, 0, header)
                    .queryId(queryId).position(0).code(refuses).known("").encodedLength();
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(subscription, publication);
        }
    }
}
