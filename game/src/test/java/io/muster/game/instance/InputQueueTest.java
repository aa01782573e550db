package io.muster.game.instance;

import io.muster.game.output.BufferPool;
import io.muster.game.output.TestBuffers;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class InputQueueTest
{
    private final BufferPool pool = TestBuffers.pool(Long.MAX_VALUE);
    private final InputQueue inputs = new InputQueue(pool);

    @Test
    void shouldReturnInputsInOrderOfArrival()
    {
        for (int i = 0; i < 500; i++)
        {
            add(i % 16, "input " + i);
        }

        final List<String> taken = takeAll();
        for (int i = 0; i < 500; i++)
        {
            assertEquals(i % 16 + " input " + i, taken.get(i));
        }
    }

    @Test
    void shouldDiscardTheInputsOfASeat()
    {
        add(1, "a");
        add(2, "b");
        add(1, "c");
        add(3, "d");
        inputs.discard(1);
        add(1, "e");
        inputs.discard(3);

        assertEquals(List.of("2 b", "1 e"), takeAll());
    }

    @Test
    void shouldHoldABufferOnlyWhileItIsNotEmpty()
    {
        assertFalse(inputs.hasNext());
        inputs.discard(1);
        inputs.clear();
        add(1, "");
        assertEquals(1, pool.acquiredCount());

        assertEquals(List.of("1 "), takeAll());
        inputs.clear();
        assertEquals(0, pool.acquiredCount());
    }

    private void add(final int seat, final String text)
    {
        inputs.add(seat, seat % 2 == 0, new UnsafeBuffer(text.getBytes()), 0, text.length());
    }

    private List<String> takeAll()
    {
        final List<String> taken = new ArrayList<>();
        while (inputs.hasNext())
        {
            taken.add(inputs.seat() + " " + inputs.buffer().getStringWithoutLengthAscii(
                inputs.offset(), inputs.length()));
            inputs.removeNext();
        }
        return taken;
    }
}
