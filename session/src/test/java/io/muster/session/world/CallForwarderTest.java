package io.muster.session.world;

import io.muster.codecs.BalancesChangedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerCallDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatBalancesStoredEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.ReceivedMessage;
import io.muster.session.ScriptedWorld;
import io.muster.session.SessionFixture;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import static io.muster.session.ScriptedWorld.documentWritten;
import static io.muster.session.ScriptedWorld.readBalances;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CallForwarderTest
{
    private final SessionFixture fixture = new SessionFixture("session.frameMax", "32k");
    private final ScriptedWorld world = new ScriptedWorld(fixture);
    private final RawPlayer player = fixture.connect();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldForwardACallWithItsAccountAndTheReplyUnchanged()
    {
        world.slots(41);
        world.logIn(player, 500);

        player.sendMessage(readBalances(8, 0));
        final PlayerCallDecoder call = awaitCall();
        final byte[] forwarded = new byte[call.messageLength()];
        call.getMessage(forwarded, 0, forwarded.length);
        world.reply(call.connectionId(), documentWritten(8));

        assertEquals(ScriptedWorld.ACCOUNT_ID, call.accountId());
        assertEquals(ScriptedWorld.KEY_EPOCH, call.keyEpoch());
        assertArrayEquals(readBalances(8, 0), forwarded);
        assertArrayEquals(documentWritten(8), fixture.await(player::receive).bytes());
    }

    @Test
    void shouldTellACallerToReadItsBalancesAfterTheLossOfAWorldNode()
    {
        world.slots(41, 42);
        world.logIn(player, 500);
        player.sendMessage(readBalances(8, 0));
        awaitCall();

        world.slots(42);

        final List<ReceivedMessage> notices = new ArrayList<>();
        fixture.awaitInTime(() -> Optional.ofNullable(player.receive()).map(notices::add).isPresent());
        assertEquals(BalancesChangedDecoder.TEMPLATE_ID, notices.get(0).templateId());
    }

    @Test
    void shouldTellOfTheWritesOfAGameOnceASecond()
    {
        world.slots(41);
        world.logIn(player, 500);
        player.sendMessage(readBalances(8, 0));
        awaitCall();
        final long startNs = fixture.nowNs();

        final List<BooleanType> notices = new ArrayList<>();
        fixture.awaitInTime(() ->
        {
            final ExpandableArrayBuffer packet = new ExpandableArrayBuffer();
            fixture.backend.enqueuePacket(packet, new SeatBalancesStoredEncoder()
                .wrapAndApplyHeader(packet, 0, new MessageHeaderEncoder()).userId(500).encodedLength());
            Optional.ofNullable(player.receive()).filter((it) -> it.templateId() == BalancesChangedDecoder.TEMPLATE_ID)
                .ifPresent((it) -> notices.add(new BalancesChangedDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(it.bytes()), 0, new MessageHeaderDecoder()).isOfGame()));
            return notices.size() == 3;
        });

        assertEquals(Collections.nCopies(3, BooleanType.TRUE), notices);
        assertTrue(fixture.nowNs() - startNs >= TimeUnit.SECONDS.toNanos(2));
    }

    @Test
    void shouldSendTheNextAttemptToAnotherNode()
    {
        fixture.logIn(player, 500);
        world.slots(41, 42);

        player.sendMessage(readBalances(8, 0)).sendMessage(readBalances(8, 1));

        assertNotEquals(fixture.packet().nodeId(), fixture.packet().nodeId());
    }

    @Test
    void shouldNotForwardAReplyThatNoWorldNodeMaySend()
    {
        fixture.logIn(player, 500);
        world.slots(41);
        player.sendMessage(readBalances(8, 0));
        final PlayerCallDecoder call = awaitCall();

        world.reply(call.connectionId(), readBalances(8, 0));
        world.reply(call.connectionId(), documentWritten(9));

        assertEquals(0, call.accountId());
        assertArrayEquals(documentWritten(9), fixture.await(player::receive).bytes());
        assertEquals(1, fixture.count("messages_unknown_total"));
    }

    @Test
    void shouldRefuseACallWithItsNumber()
    {
        player.sendMessage(readBalances(1, 0));
        world.expectCallRefused(player, 1, RefusalCode.NOT_LOGGED_IN);

        fixture.logIn(player, 500);
        player.sendMessage(readBalances(2, 0));
        world.expectCallRefused(player, 2, RefusalCode.NO_WORLD_NODE);

        world.slots(41);
        final byte[] later = Arrays.copyOf(readBalances(3, 0), WorldNodes.CALL_BYTES_MAX + 1);
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(later), 0).version(MessageHeaderEncoder.SCHEMA_VERSION + 1);
        player.sendMessage(later);
        world.expectCallRefused(player, 3, RefusalCode.FRAME_TOO_LARGE);
    }

    @Test
    void shouldRefuseCallsAboveTheRate()
    {
        fixture.logIn(player, 500);
        world.slots(41);

        for (int callId = 1; callId <= 101; callId++)
        {
            player.sendMessage(readBalances(callId, 0));
        }

        world.expectCallRefused(player, 101, RefusalCode.RATE_LIMITED);
        fixture.await(() -> fixture.backend.packets.size() == 100);
    }

    private PlayerCallDecoder awaitCall()
    {
        return new PlayerCallDecoder()
            .wrapAndApplyHeader(world.expect(PlayerCallDecoder.TEMPLATE_ID).buffer(), 0, new MessageHeaderDecoder());
    }
}
