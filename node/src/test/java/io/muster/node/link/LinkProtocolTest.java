package io.muster.node.link;

import io.muster.codecs.LinkRefusedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LinkProtocolTest
{
    private static final long START_MS = 1_000_000;
    private static final int DATAGRAM_BYTES = 1344;

    private final MasterModel master = new MasterModel(RecordingNode.NODE_ID);
    private final RecordingNode node = new RecordingNode();
    private final LinkCounters counters = new LinkCounters(new Counters());
    private final LinkProtocol link = new LinkProtocol(
        RecordingNode.settings("link.window", "16k"),
        RecordingNode.registration("localhost:1"), node, counters, START_MS);
    private final LossyIngress ingress = new LossyIngress();
    private final ExpandableArrayBuffer events = new ExpandableArrayBuffer();
    private long nowNs = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(1);

    @ParameterizedTest
    @ValueSource(ints = { 6, 65_535 }) // The masters of 0.3 and 0.2 name no level.
    void shouldStopWithoutTellingItsAgentOfAClusterBelowLevelSeven(final int level)
    {
        master.featureLevel = level;

        assertEquals(ErrorCode.CLUSTER_TOO_OLD, assertThrows(CodedException.class, this::turn).error());
        assertEquals(0, node.registered);

        link.deregister();
        assertTrue(link.isDeregistered());
        assertTrue(master.isUp(), "the master still keeps the saved games");
    }

    @ParameterizedTest
    @ValueSource(ints = { 4, 65_535 })
    void shouldStopIfAClusterBelowLevelSevenDoesNotKnowItsKind(final int level)
    {
        link.poll(nowNs, ingress);
        link.onEgress(nowNs, events, 0, new LinkRefusedEncoder()
            .wrapAndApplyHeader(events, 0, new MessageHeaderEncoder()).nodeId(RecordingNode.NODE_ID)
            .incarnation(link.incarnation()).code(RefusalCode.REGISTRATION_MALFORMED).featureLevel(level)
            .otherEndpoint("").limit());

        assertEquals(ErrorCode.CLUSTER_TOO_OLD,
            assertThrows(CodedException.class, () -> link.poll(nowNs, ingress)).error());
    }

    @Test
    void shouldRegisterFirst()
    {
        assertFalse(send(1));

        turn();

        assertTrue(link.isRegistered());
        assertEquals(MasterModel.LEASE_MS, node.leaseMs);
        assertEquals(START_MS, master.incarnation());
        assertTrue(send(1));
    }

    @Test
    void shouldApplyEachCommandAndDeliverEachEventOnce()
    {
        register();
        LongStream.rangeClosed(1, 200).forEach(this::send);
        turn();
        turn();

        assertEquals(LongStream.rangeClosed(1, 200).boxed().toList(), master.applied);
        assertEquals(repliesTo(200), node.usersLeft);
    }

    @Test
    void shouldFillABatchUpToTheSizeOfADatagram()
    {
        register();
        final long before = master.batches;
        LongStream.rangeClosed(1, 200).forEach(this::send);
        turn();

        assertEquals(200, master.applied.size());
        // 26 bytes each.
        assertEquals(1 + 200 * 26 / DATAGRAM_BYTES, master.batches - before);
    }

    @Test
    void shouldDelayABatchWhileAnotherIsInFlight()
    {
        register();
        send(1);
        link.poll(nowNs, ingress);
        send(2);
        link.poll(nowNs, ingress);
        assertEquals(1, master.applied.size());

        nowNs += TimeUnit.MICROSECONDS.toNanos(100);
        link.poll(nowNs, ingress);
        assertEquals(2, master.applied.size());
    }

    @Test
    void shouldRefuseCommandsWhileTheWindowIsFull()
    {
        register();
        long sent = 0;
        while (send(sent + 1))
        {
            sent++;
        }
        assertEquals(1, counters.windowFull.get());
        turn();

        assertTrue(send(sent + 1));
    }

    @Test
    void shouldResendFromTheCommandThatTheMasterRequests()
    {
        register();
        ingress.losesNext = 1;
        LongStream.rangeClosed(1, 200).forEach(this::send);
        link.poll(nowNs, ingress);
        assertEquals(0, master.applied.size());

        turn();

        assertEquals(LongStream.rangeClosed(1, 200).boxed().toList(), master.applied);
        assertTrue(counters.commandsResent.get() > 0);
    }

    @Test
    void shouldAskWithOneBatchASecondWhileTheMasterHoldsACommandBack()
    {
        register();
        master.heldSeq = 12;
        LongStream.rangeClosed(1, 400).forEach(this::send);
        for (int i = 0; i < 100; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            turn();
            assertFalse(link.isStalled());
        }
        assertEquals(10, master.applied.size());
        assertEquals(9 * (DATAGRAM_BYTES / 26 - 1), counters.commandsResent.get(), 18);

        master.heldSeq = 0;
        nowNs += TimeUnit.SECONDS.toNanos(1);
        turn();

        assertEquals(LongStream.rangeClosed(1, 400).boxed().toList(), master.applied);
    }

    @Test
    void shouldResendAfterATimeWithoutProgress()
    {
        register();
        ingress.losesNext = 1;
        send(1);
        turn();
        nowNs += TimeUnit.MILLISECONDS.toNanos(999);
        link.poll(nowNs, ingress);
        assertEquals(0, master.applied.size());

        nowNs += TimeUnit.MILLISECONDS.toNanos(1);
        turn();

        assertEquals(List.of(1L), master.applied);
    }

    @Test
    void shouldResendToANewLeader()
    {
        register();
        ingress.losesNext = 1;
        send(1);
        turn();
        link.onNewLeader(nowNs);
        turn();

        assertEquals(List.of(1L), master.applied);
    }

    @Test
    void shouldNotApplyResentCommandsTwice()
    {
        register();
        send(1);
        link.poll(nowNs, ingress);
        link.onNewLeader(nowNs);
        link.poll(nowNs, ingress);
        deliver();

        assertEquals(List.of(1L), master.applied);
        assertEquals(List.of(1L), node.usersLeft);
    }

    @Test
    void shouldReportAStalledSessionAfterSeveralResends()
    {
        register();
        ingress.losesNext = Integer.MAX_VALUE;
        send(1);
        for (int i = 0; i < 6; i++)
        {
            assertFalse(link.isStalled());
            link.poll(nowNs, ingress);
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }
        assertTrue(link.isStalled());

        link.onNewLeader(nowNs);
        assertFalse(link.isStalled());
    }

    @Test
    void shouldAcknowledgeSeveralEventsWithOneBatch()
    {
        register();
        nowNs += TimeUnit.MILLISECONDS.toNanos(99);
        link.poll(nowNs, ingress);
        assertEquals(1, master.outboxSize());
        final long before = master.batches;

        nowNs += TimeUnit.MILLISECONDS.toNanos(1);
        link.poll(nowNs, ingress);
        link.poll(nowNs, ingress);

        assertEquals(0, master.outboxSize());
        assertEquals(1, master.batches - before);
    }

    @Test
    void shouldAcknowledgeManyEventsSoon()
    {
        register();
        LongStream.rangeClosed(1, 500).forEach(this::send);
        link.poll(nowNs, ingress);
        nowNs += TimeUnit.MILLISECONDS.toNanos(1);
        turn();
        assertTrue(master.outboxSize() > 300);

        nowNs += TimeUnit.MILLISECONDS.toNanos(5);
        link.poll(nowNs, ingress);

        assertEquals(0, master.outboxSize());
    }

    @Test
    void shouldSendHeartbeatsWhenThereAreNoCommands()
    {
        register();
        nowNs += TimeUnit.MILLISECONDS.toNanos(10);
        link.poll(nowNs, ingress);
        final long before = master.batches;
        for (int i = 0; i < 100; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(50);
            link.poll(nowNs, ingress);
        }

        assertEquals(10, master.batches - before);
        assertEquals(List.of(), node.downs);
    }

    @Test
    void shouldNeedNoHeartbeatBetweenTwoSlotsOfAnIdleNode()
    {
        final long slotNs = TimeUnit.MILLISECONDS.toNanos(500);
        register();
        nowNs += slotNs;
        link.poll(nowNs, ingress);
        final long before = master.batches;
        for (int i = 0; i < 10; i++)
        {
            nowNs += slotNs / 2;
            link.heartbeatEarly(nowNs, ingress, slotNs);
            nowNs += slotNs / 2;
            assertEquals(0, link.poll(nowNs, ingress));
        }

        assertEquals(10, master.batches - before);
    }

    @Test
    void shouldSendFourHeartbeatsInAShortLease()
    {
        master.leaseMs = 400;
        register();
        nowNs += TimeUnit.MILLISECONDS.toNanos(10);
        link.poll(nowNs, ingress);
        final long before = master.batches;
        for (int i = 0; i < 100; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            link.poll(nowNs, ingress);
        }

        assertEquals(10, master.batches - before);
    }

    @Test
    void shouldRegisterWithAHigherIncarnationWhenItIsDeclaredDown()
    {
        register();
        send(1);
        master.declareDown(RefusalCode.LEASE_EXPIRED);
        deliver();
        assertEquals(List.of(RefusalCode.LEASE_EXPIRED), node.downs);
        assertFalse(send(2));

        turn();

        assertEquals(2, node.registered);
        assertEquals(START_MS + 1, master.incarnation());
        assertEquals(List.of(), master.applied, "unsent commands are dropped");
    }

    @Test
    void shouldRegisterAgainWhenTheLeaderDoesNotKnowIt()
    {
        register();
        master.forget();
        send(1);
        turn();
        assertEquals(List.of(RefusalCode.NODE_UNKNOWN), node.downs);

        turn();

        assertEquals(2, node.registered);
    }

    @Test
    void shouldExceedAnIncarnationFromTheFuture()
    {
        final LinkProtocol other = new LinkProtocol(
            RecordingNode.settings(), RecordingNode.registration("localhost:1"), node, counters, START_MS + 3_600_000);
        other.poll(nowNs, ingress);

        int turns = 0;
        while (!link.isRegistered() && turns++ < 100)
        {
            turn();
            nowNs += TimeUnit.SECONDS.toNanos(2);
        }

        assertTrue(link.isRegistered());
        assertTrue(turns < 30, turns + " refusals");
        assertEquals(List.of(), node.downs, "it was never registered");
    }

    @Test
    void shouldDelayIncarnationsThatEndSoon()
    {
        int incarnations = 0;
        for (int i = 0; i < 1_000; i++)
        {
            turn();
            master.declareDown(RefusalCode.OUTBOX_FULL);
            deliver();
            nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            incarnations = node.registered;
        }

        assertTrue(incarnations >= 8 && incarnations < 16, incarnations + " incarnations in ten seconds");
    }

    @Test
    void shouldDeregister()
    {
        register();
        link.deregister();
        assertFalse(link.isDeregistered());
        turn();

        assertTrue(link.isDeregistered());
        assertFalse(master.isUp());
        assertEquals(List.of(), node.downs, "a deregistration is not reported as a failure");
    }

    @Test
    void shouldRejectACommandThatExceedsADatagram()
    {
        register();

        assertThrows(IllegalArgumentException.class,
            () -> link.send(new UnsafeBuffer(new byte[2048]), 0, LinkProtocol.COMMAND_BYTES_MAX + 1));
    }

    @Test
    void shouldDropMalformedEventBatches()
    {
        register();
        send(1);
        link.poll(nowNs, ingress);
        master.sendEvents(events, (buffer, length) ->
        {
            for (int cut = 0; cut < length; cut++)
            {
                link.onEventBatch(nowNs, buffer, 0, cut);
            }
            assertEquals(length, counters.batchesMalformed.get());
        });

        assertEquals(List.of(), node.usersLeft);
    }

    private void register()
    {
        turn();
        assertTrue(link.isRegistered());
    }

    /** Runs several cycles of node and master. */
    private void turn()
    {
        for (int i = 0; i < 4; i++)
        {
            link.poll(nowNs, ingress);
            deliver();
            nowNs += TimeUnit.MICROSECONDS.toNanos(100);
        }
    }

    private void deliver()
    {
        master.sendEvents(events, (buffer, length) -> link.onEventBatch(nowNs, buffer, 0, length));
        for (final byte[] refusal : List.copyOf(master.refusals))
        {
            link.onEgress(nowNs, new UnsafeBuffer(refusal), 0, refusal.length);
        }
        master.refusals.clear();
    }

    private boolean send(final long userId)
    {
        return link.send(node.command(), 0, node.encode(userId));
    }

    static List<Long> repliesTo(final long usersMax)
    {
        return LongStream.rangeClosed(1, usersMax).filter((userId) -> userId % 4 != 3).boxed().toList();
    }

    /** The connection to the master, which may lose messages. */
    private final class LossyIngress implements Ingress
    {
        int losesNext;

        @Override
        public int messageBytesMax()
        {
            return DATAGRAM_BYTES;
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int offset, final int length)
        {
            assertTrue(length <= DATAGRAM_BYTES);
            if (losesNext > 0)
            {
                losesNext--;
            }
            else
            {
                master.onBatch(buffer, offset);
            }
            return true;
        }
    }
}
