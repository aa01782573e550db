package io.muster.session.limit;

import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MemoryBudgetTest
{
    private static final int BYTES_MAX = 1 << 20;
    private static final int CONNECTION_BYTES_MAX = 1 << 16;

    private static final int PLAYERS = 1_000;

    private final Counters counters = new Counters();
    private final MemoryBudget memory = new MemoryBudget(
        counters.counter("bytes", "bytes in use"), BYTES_MAX, CONNECTION_BYTES_MAX);

    @Test
    void shouldLowerTheLimitOfAConnectionAsMemoryBecomesScarce()
    {
        assertEquals(CONNECTION_BYTES_MAX, memory.connectionLimit());
        memory.replace(0, BYTES_MAX - (1 << 17));
        assertEquals(1 << 14, memory.connectionLimit());
        memory.replace(0, 1 << 20);
        assertEquals(MemoryBudget.CONNECTION_BYTES_MIN, memory.connectionLimit());

        memory.replace(1 << 20, 0);
        memory.replace(BYTES_MAX - (1 << 17), 0);
        assertEquals(0, counters.value("bytes"));
        assertEquals(CONNECTION_BYTES_MAX, memory.connectionLimit());
    }

    @Test
    void shouldExceedTheBudgetOnlyByTheMinimumOfEachConnection()
    {
        for (int players = 0; players < PLAYERS; players++)
        {
            memory.replace(0, (int)memory.connectionLimit());
        }
        assertTrue(counters.value("bytes") <= BYTES_MAX + PLAYERS * MemoryBudget.CONNECTION_BYTES_MIN,
            () -> counters.value("bytes") + " bytes");
    }
}
