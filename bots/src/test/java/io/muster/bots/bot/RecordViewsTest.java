package io.muster.bots.bot;

import io.muster.game.typed.wire.Shape;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class RecordViewsTest
{
    enum Phase
    {
        FIGHT, WON
    }

    record Hero(double x, long gold, List<String> bag, Optional<Integer> target)
    {
    }

    record View(Phase phase, Map<Integer, Hero> heroes)
    {
    }

    @Test
    void shouldFillNestedRecordsAndLeaveHiddenFieldsEmpty()
    {
        final Map<String, Object> state = Map.of("phase", "WON", "unused", true, "heroes", Map.of(
            3, Map.of("x", 1.5f, "gold", "9007199254740993", "bag", List.of("axe"), "target", 7L),
            4, Map.of("x", 2)));

        assertEquals(new View(Phase.WON, Map.of(
            3, new Hero(1.5, 9_007_199_254_740_993L, List.of("axe"), Optional.of(7)),
            4, new Hero(2, 0, null, Optional.empty()))), RecordViews.read(state, View.class));
    }

    @Test
    void shouldNameAFieldOfAnotherType()
    {
        assertEquals("phase is LOST, which is no Phase", assertThrows(IllegalArgumentException.class,
            () -> RecordViews.read(Map.of("phase", "LOST"), View.class)).getMessage());
        assertEquals("gold is 1.5, which is no long", assertThrows(IllegalArgumentException.class,
            () -> RecordViews.read(Map.of("gold", 1.5), Hero.class)).getMessage());
    }

    @Test
    void shouldNameANestedFieldThatTheGameLacks()
    {
        final Shape shape = Shape.parse("record 2 phase - bool heroes - map 4 record 2 x - bool coins - bool");

        assertEquals("Hero.gold is none of the game's fields [x, coins]", assertThrows(IllegalArgumentException.class,
            () -> RecordViews.checkNames(View.class, shape)).getMessage());
    }
}
