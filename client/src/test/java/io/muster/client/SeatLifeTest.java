package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeUser;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A seat across a restart of the application, and the order and the causes of its end. */
class SeatLifeTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeServers servers = fixture.servers;
    private final Player player = fixture.player;
    private final List<String> calls = fixture.listener.calls;
    private final RecordingListener restartedListener = new RecordingListener();
    private final UnsafeBuffer move = new UnsafeBuffer(new byte[16]);
    private final int moveLength = new ArenaMoveEncoder()
        .wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)0).limit();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldContinueTheNumbersOfARestoredSeat()
    {
        fixture.joinArena();
        player.input(move, 0, moveLength);
        player.input(move, 0, moveLength);
        fixture.await(() -> fixture.listener.outputs.size() == 8);

        final Player restarted = restart(restartedListener);
        fixture.await(() -> restartedListener.outputs.contains(10L));
        assertEquals(3, restarted.input(move, 0, moveLength));
        fixture.await(() -> servers.user().inputsGiven.size() == 3);

        assertEquals(List.of("resumed", "granted 0", "attached"), restartedListener.calls);
        final long firstOutput = restartedListener.outputs.get(0);
        assertTrue(firstOutput > 1 && firstOutput <= 9, "only the unacknowledged outputs come again: " + firstOutput);
    }

    @Test
    void shouldNumberEarlyInputsOfARestoredSeatBeforeItLeaves()
    {
        fixture.joinArena();
        player.input(move, 0, moveLength);
        fixture.await(() -> servers.user().inputsGiven.size() == 1);

        restart(new PlayerListener()
        {
            @Override
            public void onSeatGranted(final Player restarted, final long requestSeq)
            {
                restarted.input(move, 0, moveLength);
                restarted.leave(restarted.instanceId());
            }
        });

        assertEquals(2, awaitLeave().inputSeq());
        assertEquals(List.of(1L, 2L), servers.user().inputsGiven);
    }

    @Test
    void shouldHideRepeatedEventsOfEarlierSeatsFromARestartedApplication()
    {
        fixture.joinArena();
        player.leave(player.instanceId());
        player.rooms().create("arena");
        fixture.await(() -> servers.user().ackedEventSeq == 3);
        servers.user().ackedEventSeq = 0;

        final Player restarted = restart(restartedListener);
        fixture.await(() -> restartedListener.calls.contains("attached"));

        assertEquals(List.of("resumed", "granted 0", "attached"), restartedListener.calls);
        assertEquals(servers.user().instance.instanceId(), restarted.instanceId());
    }

    @Test
    void shouldSendBufferedInputsBeforeALogout()
    {
        fixture.joinArena();
        final FakeUser user = servers.user();
        fixture.first.cutAll();
        fixture.await(() -> player.state() != PlayerState.ATTACHED);
        player.input(move, 0, moveLength);
        player.logout();

        assertEquals(1, awaitLogout().inputSeq());
        assertEquals(List.of(1L), user.inputsGiven);
    }

    @Test
    void shouldStayOutAfterAKickThatItLearnsOfOnItsReturn()
    {
        fixture.login();
        servers.resumeRefusal = RefusalCode.KICKED;
        fixture.first.cutAll();
        fixture.await(() -> player.state() == PlayerState.CLOSED);
        fixture.idle(3);

        assertEquals(List.of("welcome", "disconnected NONE", "closed KICKED"), calls);
        assertEquals("no: KICKED", fixture.listener.sentence);
    }

    @Test
    void shouldGiveExactCausesWithTheirTexts()
    {
        final List<String> exact = new ArrayList<>();
        final Player other = fixture.client.player(new PlayerListener()
        {
            @Override
            public void onSeatClosed(
                final Player player, final long requestSeq, final long id, final SeatReason reason, final String text)
            {
                exact.add(reason + " " + text);
            }

            @Override
            public void onClosed(final Player player, final Refusal cause)
            {
                exact.add(cause.code() + " " + cause.sentence());
            }
        });
        other.login("bob");
        fixture.login();
        fixture.await(() -> other.state() == PlayerState.ATTACHED);

        fixture.send((buffer, header) -> new SeatClosedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(1).instanceId(9).reason(SeatReason.CLOSED_BY_OPERATOR).text("repairs").limit());
        servers.users.values().forEach((user) -> servers.close(user, RefusalCode.KICKED));
        fixture.await(() -> other.state() == PlayerState.CLOSED && player.state() == PlayerState.CLOSED);

        assertEquals(List.of("CLOSED_BY_OPERATOR repairs", "KICKED closing: KICKED"), exact);
        assertEquals(List.of("welcome", "unseated CLOSED_BY_OPERATOR", "closed KICKED"), calls);
    }

    private Player restart(final PlayerListener listener)
    {
        final Player restarted = fixture.client.player(fixture.client.identity(player), listener);
        player.close();
        restarted.login("ada");
        return restarted;
    }

    private LeaveDecoder awaitLeave()
    {
        return fixture.received(LeaveDecoder.TEMPLATE_ID, new LeaveDecoder()::wrapAndApplyHeader);
    }

    private LogoutDecoder awaitLogout()
    {
        return fixture.received(LogoutDecoder.TEMPLATE_ID, new LogoutDecoder()::wrapAndApplyHeader);
    }
}
