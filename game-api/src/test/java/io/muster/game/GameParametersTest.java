package io.muster.game;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class GameParametersTest
{
    private final GameParameters parameters = GameParameters.NONE.with("map", "forest").with("rounds", 5);

    @Test
    void shouldReturnTheValueOrADefault()
    {
        assertEquals("forest", parameters.word("map", "desert"));
        assertEquals(5, parameters.number("rounds", 3));
        assertEquals("desert", parameters.word("rounds", "desert"), "a number is not a word");
        assertEquals(3, parameters.number("map", 3), "a word is not a number");
        assertEquals(3, GameParameters.NONE.number("rounds", 3));
    }

    @Test
    void shouldNotChangeWhenAnotherIsCopiedFromIt()
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[]{ 1, 2, 3 });
        final GameParameters more = parameters.with("map", "lake").withBytes(bytes, 1, 2);
        bytes.putByte(1, (byte)9);

        assertEquals("forest", parameters.word("map", ""));
        assertEquals("lake", more.word("map", ""));
        assertEquals(new UnsafeBuffer(new byte[]{ 2, 3 }), more.bytes());
    }

    @Test
    void shouldRejectValuesThatDoNotFitInARequest()
    {
        assertThrows(IllegalArgumentException.class, () -> parameters.with("Map", 1));
        assertThrows(IllegalArgumentException.class, () -> parameters.with("map", "Forest"));
        assertThrows(IllegalArgumentException.class,
            () -> parameters.withBytes(new UnsafeBuffer(new byte[513]), 0, 513));
        GameParameters full = GameParameters.NONE;
        for (int i = 0; i < GameParameters.ATTRIBUTES_MAX; i++)
        {
            full = full.with("n" + i, i);
        }
        final GameParameters eight = full;
        assertThrows(IllegalArgumentException.class, () -> eight.with("n8", 8));
        assertEquals(7, eight.with("n0", 7).number("n0", 0));
    }
}
