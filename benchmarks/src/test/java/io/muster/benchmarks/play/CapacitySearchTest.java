package io.muster.benchmarks.play;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CapacitySearchTest
{
    @ParameterizedTest
    @ValueSource(ints = { 16, 100, 1_024, 1_700, 2_500, 9_000 })
    void shouldFindTheCapacityWithinItsPrecision(final int capacity)
    {
        final int found = CapacitySearch.find(1_024, (players) -> players <= capacity);

        assertTrue(found <= capacity && found >= capacity / 1.08 - ArenaLoad.SEATS, "found " + found);
        assertEquals(0, found % ArenaLoad.SEATS);
    }

    @Test
    void shouldEndAtBothLimits()
    {
        assertEquals(0, CapacitySearch.find(1_024, (players) -> false));
        assertEquals(CapacitySearch.PLAYERS_MAX, CapacitySearch.find(1_024, (players) -> true));
    }
}
