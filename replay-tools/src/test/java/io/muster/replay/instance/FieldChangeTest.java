package io.muster.replay.instance;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FieldChangeTest
{
    private static String between(final Object before, final Object after)
    {
        return FieldChange.between(Collections.singletonMap("a", before), Collections.singletonMap("a", after))
            .toString();
    }

    @Test
    void shouldNameOnlyTheElementThatAListHasLostOrGained()
    {
        assertEquals("[a[0] removed 1]", between(List.of(1, 2, 3), List.of(2, 3)));
        assertEquals("[a[2] added 1]", between(List.of(1, 1), List.of(1, 1, 1)));
        assertEquals("[a[0] 1 -> 4, a[2] 3 -> 5]", between(List.of(1, 2, 3), List.of(4, 2, 5)));
    }

    @Test
    void shouldTellNullFromAbsentAndTakeAnyKey()
    {
        assertEquals("[a null -> {hp=1}]", between(null, Map.of("hp", 1)));
        assertEquals("[a[true] added null]", between(Map.of(), Collections.singletonMap(true, null)));
        assertEquals("[a[\"x y\"] \"null\" -> \"\"]", between(Map.of("x y", "null"), Map.of("x y", "")));
    }
}
