package io.muster.failover.sdk.declared;

import io.muster.game.typed.Entities;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Derives what a user must see from the objects of a game, without the slots and the views of the product.
 *
 * @param isOwn  true for an owner whose secrets the user sees; as {@code isAlly} for the secrets of a team.
 * @param isNear true for a mob that the user sees.
 */
record ExpectedView(Entities<?> mobs, IntPredicate isOwn, IntPredicate isAlly, Predicate<Object> isNear)
{
    Object of(final Object value, final Shape shape, final int owner)
    {
        if (shape.is(Shape.OPTIONAL))
        {
            final Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
            return present == null ? null : present.getClass().getSimpleName().equals("Mob") ? idOf(present) :
                of(present, shape.element(), owner);
        }

        return switch (shape.kind())
        {
            case INT -> ((Number)value).intValue();
            case ENUM -> value.toString();
            case LIST -> shape.is(Shape.DICT) ? map((Map<?, ?>)value, shape.element(), owner) :
                elementsOf(value).stream().map((it) -> of(it, shape.element(), owner)).toList();
            case MAP -> entities((Entities<?>)value, shape, owner, (entity) -> true);
            case RECORD -> record(value, shape, owner);
            default -> value;
        };
    }

    private Integer idOf(final Object mob)
    {
        return IntStream.range(0, 12).map((i) -> i * Scrambler.ID_STEP).filter((id) -> mobs.get(id) == mob).boxed()
            .findFirst().orElse(null);
    }

    private static List<?> elementsOf(final Object all)
    {
        return all instanceof Collection<?> it ? new ArrayList<>(it instanceof HashSet<?> ? new TreeSet<>(it) : it) :
            IntStream.range(0, Array.getLength(all)).mapToObj((i) -> Array.get(all, i)).toList();
    }

    private Object map(final Map<?, ?> map, final Shape entry, final int owner)
    {
        final Map<Object, Object> seen = new HashMap<>();
        map.forEach((key, value) ->
            seen.put(of(key, entry.member("key").shape(), owner), of(value, entry.member("value").shape(), owner)));
        return seen;
    }

    private Object entities(final Entities<?> all, final Shape shape, final int owner, final Predicate<Object> isSeen)
    {
        return IntStream.range(0, shape.max()).mapToObj((i) -> i * Scrambler.ID_STEP)
            .filter((id) -> all.get(id) != null && isSeen.test(all.get(id)))
            .collect(Collectors.toMap((id) -> id, (id) -> of(all.get(id), shape.element(), owner)));
    }

    private Object record(final Object object, final Shape declared, final int outerOwner)
    {
        final String name = object.getClass().getSimpleName();
        final Shape shape = declared.is(Shape.UNION) ? declared.member(name).shape().element() : declared;
        final Map<String, Object> fields = new HashMap<>(shape == declared ? Map.of() : Map.of(Values.TYPE, name));
        final int owner = shape.member("seat") == null ? outerOwner : (int)Members.get(object, "seat");
        for (final Shape.Member member : shape.members())
        {
            final Object value = Members.get(object, member.name());
            final Shape part = member.shape();
            final String role = member.role();
            if (role.matches("[0-9]+"))
            {
                fields.put(member.name(), entities(mobs, part, owner, isNear));
            }
            else if (role.equals("-") || role.equals("seat") || role.equals("owner") && isOwn.test(owner) ||
                role.equals("team") && isAlly.test(owner))
            {
                fields.put(member.name(), of(value, part.is(Shape.HIDDEN) ? part.element() : part, owner));
            }
            else if (!part.is(Shape.HIDDEN))
            {
                fields.put(member.name(), Values.read(part, new int[part.slots()], 0));
            }
        }

        return fields;
    }

    /** Spells a value as the drivers do. TypeScript has one type of number, so each number but a long is times 4. */
    static String textOf(final Object value)
    {
        return value instanceof Map<?, ?> map ? map.entrySet().stream().filter((it) -> it.getValue() != null)
            .map((it) -> textOf(it.getKey()) + "=" + textOf(it.getValue())).sorted()
            .collect(Collectors.joining(",", "{", "}")) :
            value instanceof List<?> list ?
            list.stream().map(ExpectedView::textOf).collect(Collectors.joining(",", "[", "]")) :
            value instanceof Number number && !(value instanceof Long) ? "" + (long)(4 * number.doubleValue()) :
            String.valueOf(value);
    }
}
