package io.muster.game.typed.wire;

import io.muster.game.typed.wire.Shape.Member;
import io.muster.game.typed.wire.Shape.ValueKind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/** Reads the text of shapes, and remembers the named types of format 2. All uses of a type are one object. */
public final class ShapeParser
{
    /** The most levels of values inside each other. */
    public static final int DEPTH_MAX = 32;

    private final Map<String, Shape> types = new LinkedHashMap<>();
    private Iterator<String> words;

    /** Returns the named types, each after the types that it uses. */
    public Map<String, Shape> types()
    {
        return Collections.unmodifiableMap(types);
    }

    /** @throws IllegalArgumentException if the text is no shape. */
    public Shape parse(final String text)
    {
        words = List.of(text.split(" ")).iterator();
        try
        {
            final Shape shape = next(0);
            if (!words.hasNext())
            {
                return shape;
            }
        }
        catch (final NoSuchElementException | ArithmeticException ex)
        {
            throw new IllegalArgumentException("the shape is cut off, or too large", ex);
        }

        throw new IllegalArgumentException("the shape has text after its end");
    }

    private Shape next(final int depth)
    {
        String word = words.next();
        for (; word.equals("type") && depth == 0; word = words.next())
        {
            types.put(words.next(), next(1));
        }

        if (depth > DEPTH_MAX)
        {
            throw new IllegalArgumentException("the shape is nested too deeply");
        }

        return switch (word)
        {
            case "use" -> named(words.next());
            case Shape.OPTIONAL, Shape.HIDDEN -> collection(ValueKind.LIST, 1, List.of(word), depth);
            case Shape.DICT -> collection(ValueKind.LIST, number(), List.of(word), depth);
            case Shape.ENTITIES -> collection(ValueKind.MAP, number(), List.of(word), depth);
            case Shape.UNION -> record(List.of(word), depth);
            default -> plain(ValueKind.valueOf(word.toUpperCase(Locale.ROOT)), depth);
        };
    }

    private Shape named(final String name)
    {
        if (!types.containsKey(name))
        {
            throw new IllegalArgumentException("the shape has no type " + name);
        }

        return types.get(name);
    }

    private Shape plain(final ValueKind kind, final int depth)
    {
        return switch (kind)
        {
            case BOOL, LONG, DOUBLE -> scalar(kind, 0, 1);
            case INT, FLOAT -> scalar(kind, number(), number());
            case TEXT, ENUM -> scalar(kind, 0, number());
            case LIST, MAP -> collection(kind, number(), List.of(), depth);
            case RECORD -> record(List.of(), depth);
        };
    }

    private Shape scalar(final ValueKind kind, final int min, final int max)
    {
        checkRange(min, max);
        final int slots = kind == ValueKind.TEXT ? 1 + Math.addExact(max, 3) / Integer.BYTES :
            kind == ValueKind.LONG || kind == ValueKind.DOUBLE ? 2 : 1;
        return new Shape(kind, min, max, Stream.generate(words::next).limit(kind == ValueKind.ENUM ? max : 0).toList(),
            null, List.of(), slots);
    }

    private Shape collection(final ValueKind kind, final int max, final List<String> form, final int depth)
    {
        checkRange(0, max);
        final Shape element = next(depth + 1);
        return new Shape(kind, 0, max, form, element, List.of(), kind == ValueKind.LIST ?
            Math.addExact(1, Math.multiplyExact(max, element.slots())) :
            Math.multiplyExact(max, 1 + element.slots() + form.size()));
    }

    private Shape record(final List<String> form, final int depth)
    {
        final int count = number();
        checkRange(0, count);
        final List<Member> members = new ArrayList<>();
        int slots = 0;
        for (int i = 0; i < count; i++)
        {
            members.add(new Member(words.next(), words.next(), next(depth + 1), slots));
            slots = Math.addExact(slots, members.get(i).shape().slots());
        }

        return new Shape(ValueKind.RECORD, 0, count, form, null, List.copyOf(members), slots);
    }

    private int number()
    {
        return Integer.parseInt(words.next());
    }

    private static void checkRange(final int min, final int max)
    {
        if (max < min)
        {
            throw new IllegalArgumentException("the shape has an empty range");
        }
    }
}
