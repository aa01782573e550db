package io.muster.game;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The attributes that a player has put into its matchmaking ticket, such as a role or a map. They come from the player,
 * and only those that the queue's rules use have been checked. Read a rating with
 * {@link Account#rating} instead. Immutable and thread-safe.
 * <pre>
 *   final String role = player.ticket().string("role", "any");
 * </pre>
 */
public final class TicketAttributes
{
    /** The attributes of a player without a ticket. */
    public static final TicketAttributes NONE = new TicketAttributes(Map.of());

    private final Map<String, Object> values;

    private TicketAttributes(final Map<String, Object> values)
    {
        this.values = values;
    }

    /** Returns a copy with a number. Each of these methods replaces a value of the same name. */
    public TicketAttributes with(final String name, final double number)
    {
        return and(name, number);
    }

    /** Returns a copy with a string. */
    public TicketAttributes with(final String name, final String string)
    {
        return and(name, Objects.requireNonNull(string, "string"));
    }

    /** Returns a copy with a list of strings. */
    public TicketAttributes with(final String name, final List<String> strings)
    {
        return and(name, List.copyOf(strings));
    }

    /** Returns a copy with a map from strings to numbers. */
    public TicketAttributes with(final String name, final Map<String, Double> numbers)
    {
        return and(name, Collections.unmodifiableMap(new TreeMap<>(numbers)));
    }

    /** Returns a number, or a default if there is no number of that name. */
    public double number(final String name, final double defaultValue)
    {
        return values.get(name) instanceof final Double number ? number : defaultValue;
    }

    /** Returns a string, or a default if there is no string of that name. */
    public String string(final String name, final String defaultValue)
    {
        return values.get(name) instanceof final String string ? string : defaultValue;
    }

    /** Returns a list of strings; empty if there is no list of that name. */
    @SuppressWarnings("unchecked")
    public List<String> strings(final String name)
    {
        return values.get(name) instanceof final List<?> strings ? (List<String>)strings : List.of();
    }

    /** Returns a map from strings to numbers, in the order of the strings; empty if there is no map of that name. */
    @SuppressWarnings("unchecked")
    public Map<String, Double> numbers(final String name)
    {
        return values.get(name) instanceof final Map<?, ?> numbers ? (Map<String, Double>)numbers : Map.of();
    }

    /** Returns all values in the order of their names. Each is a Double, a String, a List or a Map. */
    public Map<String, Object> values()
    {
        return values;
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof final TicketAttributes attributes && values.equals(attributes.values);
    }

    @Override
    public int hashCode()
    {
        return values.hashCode();
    }

    @Override
    public String toString()
    {
        return values.toString();
    }

    private TicketAttributes and(final String name, final Object value)
    {
        final Map<String, Object> more = new TreeMap<>(values);
        more.put(name, value);
        return new TicketAttributes(Collections.unmodifiableMap(more));
    }
}
