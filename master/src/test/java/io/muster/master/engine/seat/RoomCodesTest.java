package io.muster.master.engine.seat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class RoomCodesTest
{
    /** The reference vector for the bytes 0 to 15 as key and as message. */
    @Test
    void shouldGiveThePublishedResultOfSipHash()
    {
        final long low = 0x0706050403020100L;
        final long high = 0x0F0E0D0C0B0A0908L;

        assertEquals(0x3F2ACC7F57C29BDBL, new SipHash().of(low, high, low, high));
    }

    @Test
    void shouldDeriveACodeFromBothSecretsOfItsCreator()
    {
        assertEquals(code(6, 1, 901), code(6, 1, 901));
        assertNotEquals(code(6, 1, 901), code(6, 2, 901));
        assertNotEquals(code(6, 1, 901), code(6, 1, 902));
        assertEquals(code(5, 1, 901), code(5, 1, 902));
    }

    private static long code(final int level, final long generation, final long clientId)
    {
        final TestLog log = TestLog.atLevel(level);
        final TestNode game = TestNode.game(log, 2, 6, "arena").up();
        TestNode.session(log, 1).up().send((it) -> it.withKey(0, generation).enter(11, clientId, "ann")
            .createRoom(1, 1, "arena", "", (room) -> room.hasCode(BooleanType.TRUE)));
        return game.receive(StartInstanceDecoder.TEMPLATE_ID, (buffer, offset) ->
            new StartInstanceDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).code()).get(0);
    }
}
