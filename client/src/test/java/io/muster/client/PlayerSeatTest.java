package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FrameFault;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Requests, inputs and outputs of a player: each is handled once, even if connections are lost. */
class PlayerSeatTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeServers servers = fixture.servers;
    private final FakeSessionNode first = fixture.first;
    private final FakeSessionNode second = fixture.second;
    private final RecordingListener listener = fixture.listener;
    private final Player player = fixture.player;
    private final UnsafeBuffer move = new UnsafeBuffer(new byte[16]);
    private final int moveLength = MessageHeaderEncoder.ENCODED_LENGTH + new ArenaMoveEncoder()
        .wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)0).encodedLength();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRepeatARequestThatTheMasterHasNotApplied()
    {
        fixture.login();
        first.next(CreateRoomDecoder.TEMPLATE_ID, FrameFault.CUT_BEFORE);
        player.rooms().create("arena");
        fixture.await(() -> player.instanceId() != 0);

        assertEquals(List.of(1L), servers.user().applied);
        assertEquals(2,
            first.received(CreateRoomDecoder.TEMPLATE_ID) + second.received(CreateRoomDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldNotRepeatARequestThatTheMasterHasApplied()
    {
        fixture.login();
        first.next(CreateRoomDecoder.TEMPLATE_ID, FrameFault.CUT_AFTER);
        player.rooms().create("arena");
        fixture.await(() -> player.instanceId() != 0);

        assertEquals(1,
            first.received(CreateRoomDecoder.TEMPLATE_ID) + second.received(CreateRoomDecoder.TEMPLATE_ID));
        assertEquals(1, listener.calls.stream().filter("granted 1"::equals).count());
    }

    @Test
    void shouldRepeatARequestWithTheSameNumberAfterATimeoutOfTheMaster()
    {
        fixture.login();
        first.next(CreateRoomDecoder.TEMPLATE_ID, FrameFault.UNAVAILABLE);
        player.rooms().create("arena");
        fixture.await(() -> listener.calls.contains("attached"));

        assertEquals(List.of("welcome", "granted 1", "attached"), listener.calls);
        assertEquals(List.of(1L), servers.user().applied);
    }

    @Test
    void shouldAllowEightPendingRequests()
    {
        fixture.login();
        for (int requestSeq = 1; requestSeq <= 8; requestSeq++)
        {
            assertEquals(requestSeq, player.join(12_345));
        }
        assertEquals(0, player.join(12_345));
        assertEquals(0, player.rooms().create("arena"));

        fixture.await(() -> listener.calls.size() == 9);
        assertEquals(9, player.rooms().create("arena"));
        fixture.await(() -> listener.calls.contains("granted 9"));
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L), servers.user().applied);
    }

    @Test
    void shouldRepeatLostRequestsInOrder()
    {
        fixture.login();
        first.next(JoinDecoder.TEMPLATE_ID, FrameFault.CUT_BEFORE);
        player.join(1);
        player.join(2);
        player.join(3);
        fixture.await(() -> listener.calls.stream().filter("refused INSTANCE_FULL"::equals).count() == 3);

        assertEquals(List.of(1L, 2L, 3L), servers.user().applied);
    }

    @Test
    void shouldAcknowledgeMailboxMessages()
    {
        fixture.login();
        player.join(12_345);
        fixture.await(() -> servers.user().ackedEventSeq == 1);

        assertEquals(1, first.received(EventAckDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldReportTheRefusalOfARequest()
    {
        fixture.login();
        player.join(12_345);
        fixture.await(() -> listener.calls.size() == 2);

        assertEquals(List.of("welcome", "refused INSTANCE_FULL"), listener.calls);
        assertEquals("no: INSTANCE_FULL", listener.sentence);
        assertEquals(1, first.received(JoinDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldRepeatAQueryWithoutAResult()
    {
        fixture.login();
        first.next(DescribeUserDecoder.TEMPLATE_ID, FrameFault.IGNORE);
        player.describe();
        fixture.await(() -> first.received(DescribeUserDecoder.TEMPLATE_ID) == 1);
        assertEquals(0, player.describe(), "one at a time");
        for (int i = 0; i < 10; i++)
        {
            fixture.advance(400); // In small steps, so that heartbeats continue.
        }
        fixture.await(() -> listener.calls.size() == 2);

        assertEquals(2, first.received(DescribeUserDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldReportADuplicateEventOnce()
    {
        servers.duplicateEvents = true;
        fixture.joinArena();
        servers.end(servers.user().instance, SeatReason.INSTANCE_ENDED);
        fixture.await(() -> player.instanceId() == 0);
        player.describe();
        fixture.await(() -> listener.described != null);

        assertEquals(
            List.of("welcome", "granted 1", "attached", "unseated INSTANCE_ENDED", "described"), listener.calls);
        assertEquals(2, listener.described.eventSeq());
    }

    @Test
    void shouldDeliverInputsOnceAndInOrderAcrossConnections()
    {
        fixture.joinArena();
        for (int i = 1; i <= 40; i++)
        {
            assertEquals(i, player.input(move, 0, moveLength));
            if (i % 10 == 0)
            {
                (i % 20 == 0 ? first : second).cutAll();
                first.next(InputDecoder.TEMPLATE_ID, FrameFault.CUT_AFTER);
            }
            fixture.advance(1);
        }
        fixture.await(() -> servers.user().inputsGiven.size() >= 40);

        assertEquals(LongStream.rangeClosed(1, 40).boxed().toList(), servers.user().inputsGiven);
    }

    @Test
    void shouldRepeatALostInput()
    {
        fixture.joinArena();
        first.next(InputDecoder.TEMPLATE_ID, FrameFault.IGNORE);
        player.input(move, 0, moveLength);
        fixture.await(() -> first.received(InputDecoder.TEMPLATE_ID) == 1);
        fixture.advance(500);
        fixture.advance(600);
        fixture.await(() -> servers.user().inputsGiven.size() == 1);

        assertEquals(2, first.received(InputDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldSendTheLongestInputThatSessionNodesAccept()
    {
        fixture.joinArena();
        final UnsafeBuffer longest = new UnsafeBuffer(new byte[4_096]);
        longest.putBytes(0, move, 0, moveLength);
        assertEquals(1, player.input(longest, 0, longest.capacity()));

        fixture.await(() -> servers.user().inputsGiven.size() == 1);
    }

    @Test
    void shouldRefuseInputsAboveItsLimits()
    {
        fixture.joinArena();
        first.isHanging = true;
        for (int i = 1; i <= new ClientSettings().inputsMax; i++)
        {
            assertEquals(i, player.input(move, 0, moveLength));
        }

        assertEquals(0, player.input(move, 0, moveLength));
        assertThrows(
            IllegalArgumentException.class, () -> player.input(new UnsafeBuffer(new byte[4_097]), 0, 4_097));
    }

    @Test
    void shouldReportOutputsOnceAndInOrderAcrossConnections()
    {
        fixture.joinArena();
        for (int i = 0; i < 5; i++)
        {
            final int seen = listener.outputs.size();
            fixture.await(() -> listener.outputs.size() > seen);
            first.cutAll();
            second.cutAll();
        }
        fixture.await(() -> player.instanceId() == 0);

        assertEquals(LongStream.rangeClosed(1, 20).boxed().toList(), listener.outputs);
    }
}
