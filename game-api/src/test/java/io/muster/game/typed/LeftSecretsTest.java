package io.muster.game.typed;

import io.muster.game.Rehearsal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Ann plays in the seat 0 and leaves, and the game forgets to clean up. */
class LeftSecretsTest
{
    private final TypedRehearsal<Saloon.Table> game = new TypedRehearsal<>(new SaloonType(), 1);
    private final Rehearsal room = game.rehearsal();

    LeftSecretsTest()
    {
        room.checkRestores();
        room.join(0, "ann", 1);
        game.input(0, "draw", Map.of("card", 7));
        game.tick();
        room.leave(0);
        game.tick();
    }

    @Test
    void shouldHideTheCardsOfALeaverFromTheNextPlayerUntilTheGameChangesThem()
    {
        room.join(0, "bob", 2);
        game.tick();
        assertEquals("null null 30", secretsOfTheSeat());

        game.input(0, "draw", Map.of("card", 9));
        game.tick();

        assertEquals("[7, 9] null 30", secretsOfTheSeat());
    }

    @ParameterizedTest
    @CsvSource({ "ann, 1", "substitute, 2" })
    void shouldShowAllToThePlayerThatReturnsAndToASubstitute(final String name, final long accountId)
    {
        room.join(0, name, accountId);
        game.tick();

        assertEquals("[7] 5 30", secretsOfTheSeat());
    }

    @Test
    void shouldNotShowAPlayerThatReturnsWhatWasHiddenFromItBefore()
    {
        room.join(0, "bob", 2);
        room.leave(0);
        room.join(0, "bob", 2);
        game.tick();

        assertEquals("null null 30", secretsOfTheSeat());
    }

    @ParameterizedTest
    @CsvSource({ "bob, '{seat=0}'", "dealer, '{seat=0, role=5}'", "ann, '{seat=0, role=5}'" })
    void shouldHideWhatTheLastJoinHasDealtUnlessThisJoinReplacesTheEntity(final String name, final String seen)
    {
        final TypedRehearsal<Parlour.Round> parlour = new TypedRehearsal<>(new ParlourType(), 1);
        parlour.rehearsal().checkRestores();
        parlour.rehearsal().join(0, "ann", 1);
        parlour.tick();
        parlour.rehearsal().leave(0);
        parlour.tick();

        parlour.rehearsal().join(0, name, name.equals("ann") ? 1 : 2);
        parlour.tick();

        assertEquals("{suspects={0=" + seen + "}}", parlour.seenBy(0).toString());
    }

    private String secretsOfTheSeat()
    {
        final Map<?, ?> hand = (Map<?, ?>)game.seenBy(0).get("hand");
        return hand.get("cards") + " " + hand.get("role") + " " + hand.get("bullets");
    }
}
