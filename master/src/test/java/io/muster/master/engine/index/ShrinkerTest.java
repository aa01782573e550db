package io.muster.master.engine.index;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ShrinkerTest
{
    private static final List<Integer> NUMBERS = IntStream.range(0, 1_000).boxed().toList();

    @Test
    void shouldKeepTheElementsThatTheFailureNeedsInOrder()
    {
        assertEquals(List.of(3, 500, 999),
            Shrinker.shrink(NUMBERS, (list) -> list.containsAll(List.of(3, 500, 999))));
    }

    @Test
    void shouldKeepAsManyElementsAsTheFailureNeeds()
    {
        assertEquals(17, Shrinker.shrink(NUMBERS, (list) -> list.size() >= 17).size());
    }

    @Test
    void shouldReturnAnEmptyListIfItFails()
    {
        assertEquals(List.of(), Shrinker.shrink(NUMBERS, (list) -> true));
    }
}
