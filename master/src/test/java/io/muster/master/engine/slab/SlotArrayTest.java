package io.muster.master.engine.slab;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SlotArrayTest
{
    private final Map<Long, Integer> overflow = new HashMap<>();
    private final Map<Long, Integer> expected = new HashMap<>();
    private SlotArray array = new SlotArray(overflow::put);

    @ParameterizedTest
    @ValueSource(ints = { 0, 3, 30 })
    void shouldAgreeWithAHashMap(final int remainingOf100)
    {
        final SplittableRandom random = new SplittableRandom(remainingOf100);
        for (long number = 1; number <= 50_000; number++)
        {
            put(number, (int)number % 7_000);
            final long leaving = number - 5_000;
            if (leaving > 0 && random.nextInt(100) >= remainingOf100)
            {
                remove(leaving);
            }
        }

        assertEqualMaps(50_000);
        assertTrue(remainingOf100 == 0 || remainingOf100 == 30 || !overflow.isEmpty(), "nothing has become sparse");
        restore(50_000);
    }

    @Test
    void shouldTakeLittleMemoryForSparseNumbers()
    {
        for (long number = 1; number <= 4_000_000; number++)
        {
            put(number, 0);
            if (number % 1_000 != 0)
            {
                remove(number);
            }
        }

        assertEqualMaps(4_000_000);
        assertTrue(array.bytes() < 32 * 4_000 + (1 << 19), () -> array.bytes() + " bytes");
    }

    @Test
    void shouldTakeFourBytesForEachOfDenseNumbers()
    {
        for (long number = 1; number <= 1_000_000; number++)
        {
            put(number, 0);
        }

        assertTrue(overflow.isEmpty());
        assertTrue(array.bytes() < 4 * 1_000_000 + (1 << 19), () -> array.bytes() + " bytes");
    }

    @Test
    void shouldRejectNumbersOutsideItsRange()
    {
        for (final long number : new long[]{ 0, -1, 1L << 32, Long.MAX_VALUE, Long.MIN_VALUE })
        {
            assertFalse(array.put(number, 1));
            assertEquals(Slab.NONE, array.get(number));
            assertFalse(array.remove(number));
        }
        put((1L << 32) - 1, 5);
        assertFalse(array.put(7, 1), "older than the newest block, which was never here");
        assertEqualMaps(10);
    }

    private void put(final long number, final int slot)
    {
        expected.put(number, slot);
        if (!array.put(number, slot))
        {
            overflow.put(number, slot);
        }
    }

    private void remove(final long number)
    {
        expected.remove(number);
        if (array.remove(number))
        {
            assertNull(overflow.get(number));
        }
        else
        {
            overflow.remove(number);
        }
    }

    /** Rebuilds the array from its entries, in another order than that of the numbers. */
    private void restore(final long upTo)
    {
        array = new SlotArray(overflow::put);
        overflow.clear();
        expected.keySet().forEach(array::count);
        array.allocateCounted();
        Map.copyOf(expected).forEach(this::put);
        assertEqualMaps(upTo);
    }

    private void assertEqualMaps(final long upTo)
    {
        for (long number = -2; number <= upTo + 2_000; number++)
        {
            final int slot = array.get(number);
            assertEquals(expected.get(number), slot == Slab.NONE ? overflow.get(number) : Integer.valueOf(slot));
        }
    }
}
