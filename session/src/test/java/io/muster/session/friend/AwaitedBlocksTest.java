package io.muster.session.friend;

import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsLoadedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListFriendsEncoder;
import io.muster.codecs.LoadFriendsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksDecoder;
import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.TicketStatusDecoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.world.FriendLimits;
import io.muster.session.FakeBackend;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.ScriptedWorld;
import io.muster.session.SessionFixture;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The requests and the ticket of an account that has just logged in, and whose blocks the store has not sent yet. */
class AwaitedBlocksTest
{
    private static final long QUEUE = Keyword.of("duel");

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final SessionFixture fixture = new SessionFixture();
    private final ScriptedWorld world = new ScriptedWorld(fixture);
    private final RawPlayer player = fixture.connect();

    @BeforeEach
    void logIn()
    {
        final QueueChangedEncoder queue = new QueueChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queue(QUEUE).version(1).timeoutMs(600_000).state(QueueState.OPEN);
        queue.rangesCount(1).next().low(Long.MIN_VALUE).nodeId(9);
        queue.previousCount(0);
        fixture.backend.enqueueEvent(buffer, queue.encodedLength());
        world.slots(20);
        world.logIn(player, 11);
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(strings = { "load", "refusal", "silence", "logout", "disconnect" })
    void shouldSendARequestOnlyAfterTheBlocksOrTheNoticeThatTheyAreMissing(final String cause)
    {
        player.sendMessage(PlayerFrameEncoder.createRoom(1, "arena"));
        submit();
        assertEquals(List.of(), List.copyOf(fixture.backend.commands));

        switch (cause)
        {
            case "load" -> load(RefusalCode.NONE);
            case "refusal" -> load(RefusalCode.STORE_AWAY);
            case "silence" -> fixture.awaitInTime(() -> !fixture.backend.commands.isEmpty());
            case "logout" -> player.sendMessage(PlayerFrameEncoder.logout());
            default -> player.close();
        }
        assertEquals(cause.equals("load") ? 1 : FriendLimits.BLOCKS_NOT_LOADED,
            new MirrorBlocksDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, received).total());
        assertEquals(UserRequestDecoder.TEMPLATE_ID, fixture.command().templateId());
    }

    @Test
    void shouldOfferATicketOnlyOnceTheBlocksAreLoaded()
    {
        submit();
        load(RefusalCode.STORE_AWAY);
        fixture.advance(1_000);
        assertFalse(isOffered());

        load(RefusalCode.NONE);
        fixture.await(this::isOffered);
    }

    private boolean isOffered()
    {
        return fixture.backend.packets.stream().anyMatch((it) -> it.templateId() == OfferTicketDecoder.TEMPLATE_ID);
    }

    /** Asks for the list of friends, and replies to the load that the session node sends. */
    private void load(final RefusalCode code)
    {
        player.sendMessage(ScriptedWorld.bytesOf(buffer,
            new ListFriendsEncoder().wrapAndApplyHeader(buffer, 0, header).callId(5).attempt((short)0).limit()));
        FakeBackend.SentMessage packet = fixture.packet();
        while (packet.templateId() != LoadFriendsDecoder.TEMPLATE_ID)
        {
            assertNotEquals(OfferTicketDecoder.TEMPLATE_ID, packet.templateId());
            packet = fixture.packet();
        }
        final LoadFriendsDecoder load = new LoadFriendsDecoder().wrapAndApplyHeader(packet.buffer(), 0, received);
        final FriendsLoadedEncoder list = new FriendsLoadedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(load.connectionId()).loadId(load.loadId()).callId(0).version(1).code(code);
        list.relationsCount(1).next().accountId(9).relation(FriendRelation.BLOCKED);
        fixture.backend.enqueuePacket(buffer, list.encodedLength());
        fixture.step();
    }

    private void submit()
    {
        final SubmitTicketEncoder submit = new SubmitTicketEncoder().wrapAndApplyHeader(buffer, 0, header).ticketId(1);
        submit.queuesCount(1).next().queue(QUEUE);
        submit.partyCount(0);
        final DirectBuffer attributes = new PlayerAttributes().encode();
        player.sendMessage(
            ScriptedWorld.bytesOf(buffer, submit.putAttributes(attributes, 0, attributes.capacity()).limit()));
        fixture.expectMessage(player, TicketStatusDecoder.TEMPLATE_ID);
    }
}
