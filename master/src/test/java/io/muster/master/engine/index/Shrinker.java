package io.muster.master.engine.index;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reduces a failing list of commands to a short one that still fails. */
final class Shrinker
{
    private Shrinker()
    {
    }

    /**
     * Returns a part of a list that still fails, and from which no single element can be removed. It removes halves
     * first, then ever smaller parts (Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input, 2002).
     *
     * @param fails tests a list. Each element must be valid after any others.
     */
    static <T> List<T> shrink(final List<T> failing, final Predicate<List<T>> fails)
    {
        List<T> shortest = failing;
        int part = Math.max(1, failing.size() / 2);
        while (true)
        {
            final List<T> shorter = withoutParts(shortest, part, fails);
            if (part == 1 && shorter.size() == shortest.size())
            {
                return shortest;
            }
            shortest = shorter;
            part = Math.max(1, part / 2);
        }
    }

    private static <T> List<T> withoutParts(final List<T> failing, final int part, final Predicate<List<T>> fails)
    {
        List<T> shortest = failing;
        int from = 0;
        while (from < shortest.size())
        {
            final List<T> shorter = new ArrayList<>(shortest.subList(0, from));
            shorter.addAll(shortest.subList(Math.min(from + part, shortest.size()), shortest.size()));
            if (fails.test(shorter))
            {
                shortest = shorter;
            }
            else
            {
                from += part;
            }
        }
        return shortest;
    }
}
