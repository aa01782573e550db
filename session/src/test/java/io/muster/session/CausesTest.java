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

/** Players get the exact cause, with the text of an operator. */
class CausesTest
{
    private final SessionFixture fixture = new SessionFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({ "Gr\u00fc\u00dfe, Gr\u00fc\u00dfe", "'', An operator has removed the player" })
    void shouldCloseWithTheTextOfAKick(final String text, final String sentence)
    {
        final RawPlayer player = fixture.connect();

        fixture.master.left(logIn(player), 500, RefusalCode.KICKED, text);

        final ClosingDecoder closing = fixture.expectMessage(player, ClosingDecoder.TEMPLATE_ID).closing();
        assertEquals(RefusalCode.KICKED, closing.code());
        assertTrue(closing.sentence().startsWith(sentence));
    }

    @Test
    void shouldRefuseAReturningPlayerWithTheTextOfItsKick()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.login(1, "ada"));

        fixture.master.refusedUser(fixture.awaitUserEnter().connectionId(), RefusalCode.KICKED, "x".repeat(160));

        final RefusedDecoder refused = fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused();
        assertEquals(RefusalCode.KICKED, refused.code());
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

    @Test
    void shouldForwardTheCausesOfTheMaster()
    {
        final RawPlayer player = fixture.connect();
        logIn(player);

        fixture.master.unseated(500, 0, 1, 70, SeatReason.GAME_FAILED);
        fixture.master.requestRefused(500, 1, 2, RefusalCode.INSTANCE_LOCKED);

        assertEquals(SeatReason.GAME_FAILED,
            fixture.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID).seatClosed().reason());
        assertEquals(RefusalCode.INSTANCE_LOCKED,
            fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused().code());
    }

    private long logIn(final RawPlayer player)
    {
        player.sendMessage(PlayerFrameEncoder.login(1, "ada"));
        final long connectionId = fixture.awaitUserEnter().connectionId();
        fixture.master.entered(connectionId, 500, 0, 0);
        fixture.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
        return connectionId;
    }
}
