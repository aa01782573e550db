package io.muster.client;

import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FrameFault;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.NearerNodeEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeMoveTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeSessionNode second = fixture.second;
    private final Player player = fixture.player;
    private final List<String> calls = fixture.listener.calls;
    private final UnsafeBuffer move = new UnsafeBuffer(new byte[16]);
    private final int moveLength = MessageHeaderEncoder.ENCODED_LENGTH + new ArenaMoveEncoder()
        .wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)0).encodedLength();

    @BeforeEach
    void join()
    {
        fixture.joinArena();
        calls.clear();
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldPlayOnTheFirstConnectionUntilWelcome()
    {
        second.next(ResumeDecoder.TEMPLATE_ID, FrameFault.IGNORE);
        nameSecond();
        fixture.await(() -> second.received(ResumeDecoder.TEMPLATE_ID) == 1);

        fixture.idle(3);
        player.input(move, 0, moveLength);

        fixture.await(() -> second.received(InputDecoder.TEMPLATE_ID) == 1 && given().size() == 1);
        assertEquals(List.of(), calls);
    }

    @Test
    void shouldMoveWithoutTellingTheApplication()
    {
        nameSecond();
        for (int i = 0; i < 20; i++)
        {
            player.input(move, 0, moveLength);
            fixture.advance(0);
        }

        fixture.await(() -> second.address().equals(player.sessionNode()) && given().size() == 20);
        assertEquals(LongStream.rangeClosed(1, 20).boxed().toList(), given());
        assertEquals(Set.of("attached"), Set.copyOf(calls));
    }

    @Test
    void shouldStayIfTheNearerNodeRefuses()
    {
        fixture.servers.resumeRefusal = RefusalCode.CONNECTIONS_FULL;
        nameSecond();
        fixture.await(() -> fixture.servers.resumeRefusal == null);
        fixture.advance(100);

        player.input(move, 0, moveLength);

        fixture.await(() -> given().size() == 1);
        assertEquals(fixture.first.address(), player.sessionNode());
        assertEquals(List.of(), calls);
    }

    /** The master has applied the Resume, and the nearer node fails before its Welcome. */
    @Test
    void shouldReturnIfItsOwnResumeHasClosedTheFirstConnection()
    {
        second.next(ResumeDecoder.TEMPLATE_ID, FrameFault.CUT_BEFORE);
        nameSecond();
        fixture.await(() -> second.received(ResumeDecoder.TEMPLATE_ID) == 1);
        fixture.advance(100);

        fixture.servers.close(fixture.servers.user(), RefusalCode.USER_MOVED);

        fixture.await(() -> calls.contains("attached"));
        assertEquals(List.of("disconnected NONE", "resumed", "attached"), calls);
    }

    @Test
    void shouldEndIfAnotherClientTakesOverAfterAMove()
    {
        nameSecond();
        fixture.await(() -> calls.contains("attached"));

        fixture.servers.close(fixture.servers.user(), RefusalCode.USER_MOVED);

        fixture.await(() -> player.state() == PlayerState.CLOSED);
        assertTrue(calls.contains("closed USER_MOVED"), calls::toString);
    }

    @Test
    void shouldReconnectIfBothConnectionsFail()
    {
        second.next(ResumeDecoder.TEMPLATE_ID, FrameFault.IGNORE);
        nameSecond();
        fixture.await(() -> second.received(ResumeDecoder.TEMPLATE_ID) == 1);

        fixture.first.cutAll();
        fixture.advance(100);
        assertEquals(List.of(), calls);
        second.cutAll();

        fixture.await(() -> calls.contains("resumed"));
    }

    private List<Long> given()
    {
        return fixture.servers.user().inputsGiven;
    }

    private void nameSecond()
    {
        fixture.send((buffer, header) ->
            new NearerNodeEncoder().wrapAndApplyHeader(buffer, 0, header).nodeId(second.address().nodeId()).limit());
    }
}
