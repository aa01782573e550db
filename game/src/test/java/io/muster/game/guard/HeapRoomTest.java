package io.muster.game.guard;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HeapRoomTest
{
    @Test
    void shouldNotPromiseTheSameRoomToTwoSteps()
    {
        final long bytes = HeapRoom.HEAP_BYTES / 100 * 38;
        assertTrue(HeapRoom.reserve(bytes));
        assertFalse(HeapRoom.reserve(bytes));

        HeapRoom.release(bytes);

        assertTrue(HeapRoom.reserve(bytes));
        HeapRoom.release(bytes);
    }
}
