package io.muster.session;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.WelcomeDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players of version 5 get the exact cause; earlier players get a code that they know, with the exact sentence. */
class CausesTest
{
    private final SessionFixture fixture = new SessionFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({
        "5, KICKED, Gr\u00fc\u00dfe, Gr\u00fc\u00dfe", "4, LOGGED_OUT, cheating, cheating",
        "4, LOGGED_OUT, '', An operator has removed the player" })
    void shouldCloseWithTheTextOfAKick(
        final int version, final RefusalCode code, final String text, final String sentence)
    {
        final RawPlayer player = fixture.connect();

        fixture.master.left(logIn(player, version), 500, RefusalCode.KICKED, text);

        final ClosingDecoder closing = fixture.expectMessage(player, ClosingDecoder.TEMPLATE_ID).closing();
        assertEquals(code, closing.code());
        assertTrue(closing.sentence().startsWith(sentence));
    }

    @ParameterizedTest
    @CsvSource({ "5, KICKED", "4, LOGGED_OUT" })
    void shouldRefuseAReturningPlayerWithTheTextOfItsKick(final int version, final RefusalCode code)
    {
        final RawPlayer player = fixture.connect().sendMessage(login(version));

        fixture.master.refusedUser(fixture.awaitUserEnter().connectionId(), RefusalCode.KICKED, "x".repeat(160));

        final RefusedDecoder refused = fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused();
        assertEquals(code, refused.code());
        assertEquals("x".repeat(160), refused.sentence());
    }

    @Test
    void shouldCloseWithTheTextOfAKickDuringALossOfTheLink()
    {
        final RawPlayer player = fixture.loggedIn(500);
        fixture.backend.enqueue((listener) -> listener.onDown(RefusalCode.LEASE_EXPIRED));
        fixture.advance(10);

        fixture.master.refusedUser(fixture.awaitUserEnter().connectionId(), RefusalCode.KICKED, "cheating");

        assertEquals("cheating", fixture.expectMessage(player, ClosingDecoder.TEMPLATE_ID).closing().sentence());
    }

    @ParameterizedTest
    @CsvSource({ "5, GAME_FAILED, INSTANCE_LOCKED", "4, INSTANCE_ENDED, SEAT_DECLINED" })
    void shouldForwardTheCausesThatThePlayerKnows(final int version, final SeatReason reason, final RefusalCode code)
    {
        final RawPlayer player = fixture.connect();
        logIn(player, version);

        fixture.master.unseated(500, 0, 1, 70, SeatReason.GAME_FAILED);
        fixture.master.requestRefused(500, 1, 2, RefusalCode.INSTANCE_LOCKED);

        assertEquals(reason, fixture.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID).seatClosed().reason());
        assertEquals(code, fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused().code());
    }

    @Test
    void shouldKeepAnInvitationFromAPlayerThatWouldDisconnectOnIt()
    {
        final RawPlayer player = fixture.connect();
        logIn(player, 4);

        fixture.master.invitationsChanged(500, 1);
        fixture.master.requestRefused(500, 1, 2, RefusalCode.NOT_SEATED);

        assertEquals(2, fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused().eventSeq());
    }

    private long logIn(final RawPlayer player, final int version)
    {
        player.sendMessage(login(version));
        final long connectionId = fixture.awaitUserEnter().connectionId();
        fixture.master.entered(connectionId, 500, 0, 0);
        fixture.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
        return connectionId;
    }

    private static byte[] login(final int version)
    {
        final byte[] login = PlayerFrameEncoder.login(1, "ada");
        return version == 4 ? PlayerFrameEncoder.ofVersion4(login) : login;
    }
}
