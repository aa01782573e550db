package io.muster.game.service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A request for a match, with its attributes by their kinds and names. Latencies, blocked players and join data pass
 * a check as they are.
 *
 * @param queues a check cannot change them.
 */
public record Ticket(
    List<String> queues,
    Map<String, Double> numbers,
    Map<String, String> strings,
    Map<String, List<String>> lists,
    Map<String, Map<String, Double>> maps)
{
    /** Returns a copy with a number. Each of these methods replaces an attribute of the same name and of any kind. */
    public Ticket with(final String name, final double number)
    {
        return replacing(name, number, null, null);
    }

    /** Returns a copy with a string. */
    public Ticket with(final String name, final String string)
    {
        return replacing(name, null, string, null);
    }

    /** Returns a copy with a list of strings. */
    public Ticket with(final String name, final List<String> list)
    {
        return replacing(name, null, null, List.copyOf(list));
    }

    /** Returns a copy without an attribute. */
    public Ticket without(final String name)
    {
        return replacing(name, null, null, null);
    }

    private Ticket replacing(final String name, final Double number, final String string, final List<String> list)
    {
        return new Ticket(queues, copy(numbers, name, number), copy(strings, name, string), copy(lists, name, list),
            copy(maps, name, null));
    }

    private static <T> Map<String, T> copy(final Map<String, T> values, final String name, final T valueOrNull)
    {
        final Map<String, T> copy = new TreeMap<>(values);
        copy.compute(name, (same, old) -> valueOrNull);
        return Collections.unmodifiableMap(copy);
    }
}
