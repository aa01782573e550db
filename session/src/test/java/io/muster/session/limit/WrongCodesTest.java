package io.muster.session.limit;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WrongCodesTest
{
    private final SessionFixture fixture =
        new SessionFixture("session.addressWrongCodesMax", "2", "session.heartbeat", "60s");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldLimitTheWrongCodesOfAllUsersOfANetwork()
    {
        answer(fixture.loggedIn(500), 500, 1, RefusalCode.CODE_UNKNOWN);
        fixture.loggedIn(501).sendMessage(PlayerFrameEncoder.joinByCode(1, "kq7zx2"));
        fixture.command(); // A code without a reply counts too.

        final RawPlayer player = fixture.loggedIn(502).sendMessage(PlayerFrameEncoder.joinByCode(1, "kq7zx3"));
        assertEquals(1, fixture.expectRefused(player, RefusalCode.CODES_TOO_MANY).requestSeq());
        assertTrue(fixture.backend.commands.isEmpty());

        fixture.advance(30_000);
        answer(player, 502, 2, RefusalCode.CODE_UNKNOWN);
    }

    @Test
    void shouldNotCountCodesThatNameARoom()
    {
        final RawPlayer player = fixture.loggedIn(500);
        for (int requestSeq = 1; requestSeq <= 5; requestSeq++)
        {
            answer(player, 500, requestSeq, RefusalCode.INSTANCE_FULL);
        }
    }

    private void answer(final RawPlayer player, final long userId, final long requestSeq, final RefusalCode code)
    {
        player.sendMessage(PlayerFrameEncoder.joinByCode(requestSeq, "kq7zx2"));
        assertEquals("UserRequest", FRAMES.nameOf(fixture.command().templateId()));
        fixture.master.requestRefused(userId, requestSeq, requestSeq, code);
        assertEquals(code, fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused().code());
    }
}
