package io.muster.client;

import io.muster.client.fake.FrameFault;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResyncEncoder;
import io.muster.codecs.StateEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Messages of schema version 2: states of the game, lost messages, and the parameters of a new instance. */
class PlayerMessagesTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldReceiveStates()
    {
        fixture.joinArena();
        send(new StateEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(fixture.player.instanceId()).stateSeq(4).previousStateSeq(0).ackedInputSeq(0).tick(12)
            .key((short)3).putPayload(new byte[]{ 77 }, 0, 1).encodedLength());

        fixture.await(() -> fixture.listener.calls.contains("state 3 of tick 12 is 77"));
    }

    /** The player resumes, and the events about its seat are lost. Welcome contains the seat too. */
    @Test
    void shouldUseTheSeatOfTheWelcomeWhenEventsAreLost()
    {
        fixture.joinArena();
        final long instanceId = fixture.player.instanceId();
        fixture.servers.takeSeat(fixture.servers.user());
        fixture.first.cutAll();
        fixture.await(() -> fixture.listener.calls.contains("resumed"));
        assertEquals(instanceId, fixture.player.instanceId());

        fixture.servers.user().eventSeq++;
        fixture.first.cutAll();
        fixture.second.cutAll();
        fixture.await(() -> fixture.listener.calls.stream().filter("resumed"::equals).count() == 2);
        resync(fixture.player.eventSeq() + 1, 0);
        fixture.await(() -> fixture.listener.calls.contains("resync"));

        assertEquals(0, fixture.player.instanceId());
    }

    @Test
    void shouldNotWaitForLostReplies()
    {
        fixture.login();
        for (int i = 0; i < 8; i++)
        {
            fixture.first.next(JoinDecoder.TEMPLATE_ID, FrameFault.IGNORE);
            assertNotEquals(0, fixture.player.join(1));
            final int expectedJoins = i + 1;
            fixture.await(() -> fixture.first.received(JoinDecoder.TEMPLATE_ID) == expectedJoins);
        }
        assertEquals(0, fixture.player.join(1));
        resync(1, 8);
        fixture.await(() -> fixture.listener.calls.contains("resync"));

        assertEquals(9, fixture.player.join(1));
    }

    @Test
    void shouldRejectOptionsAboveTheirLimits()
    {
        final InstanceOptions options = InstanceOptions.DEFAULT;

        assertThrows(IllegalArgumentException.class, () -> options.parameters(new byte[513]));
        assertThrows(IllegalArgumentException.class, () -> options.joinData(new byte[257]));
        assertThrows(IllegalArgumentException.class, () -> options.seats(256));
        InstanceOptions full = options;
        for (int i = 0; i < 8; i++)
        {
            full = full.number("number-" + i, i);
        }
        final InstanceOptions eight = full;
        assertThrows(IllegalArgumentException.class, () -> eight.word("map", "forest"));
    }

    private void resync(final long eventSeq, final long requestSeq)
    {
        send(new ResyncEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(eventSeq).requestSeq(requestSeq).encodedLength());
    }

    private void send(final int encodedLength)
    {
        assertTrue(encodedLength > 0);
        fixture.servers.nodes.forEach((node) -> node.connections.forEach((it) ->
            it.send(buffer, MessageHeaderDecoder.ENCODED_LENGTH + encodedLength)));
    }
}
