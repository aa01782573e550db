package io.muster.game.typed;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EntitiesTest
{
    private final Entities<String> names = new Entities<>();

    EntitiesTest()
    {
        List.of(700, 300, 500).forEach((id) -> names.put(id, "n" + id));
    }

    @Test
    void shouldGiveIdsInNestedLoopsThatRemove()
    {
        final List<String> pairs = new ArrayList<>();
        for (final Entities.Entry<String> outer : names.entries())
        {
            names.remove(outer.id());
            for (final Entities.Entry<String> inner : names.entries())
            {
                pairs.add(outer.value() + " " + inner.id());
            }
        }

        assertEquals(List.of("n700 300", "n700 500", "n300 500"), pairs);
    }

    @Test
    void shouldAllocateNothingForALoopWithIds()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        int sum = 0;
        for (int round = 0; round < 5; round++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (final Entities.Entry<String> it : names.entries())
            {
                sum += it.id();
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertEquals(0, least);
        assertEquals(5 * 1_500, sum);
    }
}
