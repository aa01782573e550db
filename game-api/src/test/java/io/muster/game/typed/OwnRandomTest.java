package io.muster.game.typed;

import io.muster.game.GameRandom;
import io.muster.game.Rehearsal;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A snapshot has the fields of a generator in the state, so saved games depend on those fields. */
class OwnRandomTest
{
    @Rules(name = "shuffler", seatsMax = 1)
    static final class Shuffler extends TypedGame<Shuffler.Deck>
    {
        static final class Deck
        {
            @SeenBy(SeenBy.Audience.NOBODY)
            final GameRandom random = new GameRandom(7);
        }
    }

    @Test
    void shouldWriteTheFieldsOfAGeneratorAsRelease92ab0af9Did()
    {
        final byte[] snapshot = new Rehearsal(new ShufflerType(), 1).snapshot();

        final String afterClassName = new String(snapshot, StandardCharsets.ISO_8859_1).split("GameRandom")[1];
        assertEquals("000e0007070000", HexFormat.of().formatHex(afterClassName.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
