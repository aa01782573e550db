package io.muster.game.samples;

import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.ConnectFourBoardDecoder;
import io.muster.codecs.samples.ConnectFourMoveEncoder;
import io.muster.codecs.samples.MessageHeaderDecoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.Change;
import io.muster.game.Rehearsal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CoinsTest
{
    private final UnsafeBuffer move = new UnsafeBuffer(new byte[16]);

    @Test
    void shouldPayAnAccountForItsMovesInTheArenaAndShowTheStoredBalance()
    {
        final Rehearsal arena = new Rehearsal(new Arena.Type(), 1);
        arena.store().preset(7, Change.grant(Coins.ASSET, 100, "gift"));
        arena.join(0, "ann", 7);
        arena.join(1, "bob");
        new ArenaMoveEncoder().wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)0);
        for (int i = 0; i < 3 * Arena.MOVES_PER_COIN - 1; i++)
        {
            arena.input(0, move);
            arena.input(1, move);
        }

        arena.tick();
        assertEquals("100", shownTo(arena, 0));
        arena.tick();

        assertEquals("102", shownTo(arena, 0));
        assertNull(arena.stateOf(1, Coins.STATE_KEY));
        assertEquals(arena.outputsTo(1), arena.outputsTo(0));
    }

    @Test
    void shouldPayForEachDiscAndForTheWin()
    {
        final Rehearsal game = new Rehearsal(new ConnectFour.Type(), 1);
        game.join(0, "ann", 7);
        game.join(1, "bob", 8);
        final int first = new ConnectFourBoardDecoder()
            .wrapAndApplyHeader(game.lastOutputTo(0), 0, new MessageHeaderDecoder()).turn();

        for (int i = 0; i < 7; i++)
        {
            new ConnectFourMoveEncoder().wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).column((short)(i % 2));
            game.input((first + i) % 2, move);
            game.input((first + i) % 2, move); // Out of turn: it earns nothing.
            game.tick();
        }

        assertTrue(game.isOver());
        assertEquals(4 + ConnectFour.WIN_COINS, game.store().account(7 + first).balance(Coins.ASSET));
        assertEquals(3, game.store().account(8 - first).balance(Coins.ASSET));
        assertEquals("3", shownTo(game, 1 - first));
    }

    private static String shownTo(final Rehearsal rehearsal, final int seat)
    {
        final DirectBuffer state = rehearsal.stateOf(seat, Coins.STATE_KEY);
        return state.getStringWithoutLengthAscii(0, state.capacity());
    }
}
