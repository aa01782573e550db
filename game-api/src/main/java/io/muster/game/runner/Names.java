package io.muster.game.runner;

import io.muster.game.Formerly;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The names of something that may have {@link Formerly}. Each list has the oldest name first, and the present name
 * last. The store keeps a field or a record under its oldest name, which the versions before the rename know too.
 */
public final class Names
{
    private Names()
    {
    }

    /** @param formerly may be null. */
    public static List<String> of(final Formerly formerly, final String present)
    {
        return formerly == null ? List.of(present) :
            Stream.concat(Stream.of(formerly.value()), Stream.of(present)).toList();
    }

    /** Returns the names of a component, a method, a parameter or the field of a constant. */
    public static List<String> of(final AnnotatedElement element, final String present)
    {
        return of(element.getAnnotation(Formerly.class), present);
    }

    /** Returns the simple names of a class. */
    public static List<String> of(final Class<?> type)
    {
        return of(type, type.getSimpleName());
    }

    /** Returns {@code loot-table} for {@code LootTable}. */
    public static String wordsOf(final String name)
    {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_", "-").toLowerCase(Locale.ROOT);
    }
}
