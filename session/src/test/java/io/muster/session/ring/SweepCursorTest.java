package io.muster.session.ring;

import org.junit.jupiter.api.Test;

import java.util.BitSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SweepCursorTest
{
    private static final int STEPS = 10;

    private final BitSet used = new BitSet();
    private final SweepCursor cursor = new SweepCursor(used);
    private final BitSet visited = new BitSet();

    private int step()
    {
        cursor.begin(STEPS);
        int count = 0;
        for (int slot = cursor.next(); slot >= 0; slot = cursor.next())
        {
            visited.set(slot);
            count++;
        }
        return count;
    }

    @Test
    void shouldVisitAFewSlotsInEachStep()
    {
        used.set(3);
        used.set(70);

        assertEquals(2, step());
        assertEquals(2, step());
        assertEquals(used, visited);
    }

    @Test
    void shouldVisitManySlotsInSeveralSteps()
    {
        used.set(5, 100_005);

        for (int i = 0; i < STEPS; i++)
        {
            assertEquals(10_000, step());
        }
        assertEquals(used, visited);
    }

    @Test
    void shouldContinueAtTheNextSlotWhenSlotsAreFreedMeanwhile()
    {
        used.set(0, 2 * SweepCursor.STEP_MIN);
        step();

        used.clear(0, SweepCursor.STEP_MIN + 10);
        visited.clear();
        step();

        assertTrue(visited.equals(used), () -> visited.toString());
    }

    @Test
    void shouldEndTheStepWhenTheLastSlotIsFreedInIt()
    {
        used.set(1, 3);
        cursor.begin(STEPS);
        assertEquals(1, cursor.next());

        used.clear();

        assertEquals(-1, cursor.next());
    }
}
