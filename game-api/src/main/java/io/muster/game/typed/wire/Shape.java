package io.muster.game.typed.wire;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * The type of a value, and its layout as a fixed number of 32-bit slots.
 *
 * @param min     of a number in an input.
 * @param max     of a number in an input; the bytes of a text; the size of a list or a map.
 * @param names   the constants of an enum.
 * @param element of a list or a map; otherwise null.
 * @param members of a record.
 */
public record Shape(
    ValueKind kind, int min, int max, List<String> names, Shape element, List<Member> members, int slots)
{
    /** The most slots of a state, all of which fit into the parts of one delta. */
    public static final int SLOTS_MAX = 20_000;

    private static final int DEPTH_MAX = 32;

    /** The kinds of value. The text of a shape has their names in lower case. */
    public enum ValueKind
    {
        BOOL, INT, FLOAT, LONG, DOUBLE, TEXT, ENUM, LIST, MAP, RECORD
    }

    /**
     * A field of a record.
     *
     * @param role   {@code -}; {@code seat} for the owner; {@code owner}, {@code team} or {@code nobody} for those who
     *               see the field; or the width of a cell as digits.
     * @param offset of its first slot in the record.
     */
    public record Member(String name, String role, Shape shape, int offset)
    {
    }

    /** @throws IllegalArgumentException if the text is no shape. */
    public static Shape parse(final String text)
    {
        final Iterator<String> words = List.of(text.split(" ")).iterator();
        try
        {
            final Shape shape = parse(words, 0);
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

    private static Shape parse(final Iterator<String> words, final int depth)
    {
        final ValueKind kind = ValueKind.valueOf(words.next().toUpperCase(Locale.ROOT));
        final int min = kind == ValueKind.INT || kind == ValueKind.FLOAT ? Integer.parseInt(words.next()) : 0;
        final int max = kind == ValueKind.BOOL || kind == ValueKind.LONG || kind == ValueKind.DOUBLE ?
            1 : Integer.parseInt(words.next());
        if (max < min || depth > DEPTH_MAX)
        {
            throw new IllegalArgumentException("the shape has an empty range, or is nested too deeply");
        }

        final Shape element = kind == ValueKind.LIST || kind == ValueKind.MAP ? parse(words, depth + 1) : null;
        final List<String> names =
            kind == ValueKind.ENUM ? Stream.generate(words::next).limit(max).toList() : List.of();
        final List<Member> members = new ArrayList<>();
        int slots = switch (kind)
        {
            case RECORD -> 0;
            case LONG, DOUBLE -> 2;
            case TEXT -> 1 + Math.addExact(max, 3) / Integer.BYTES;
            case LIST -> Math.addExact(1, Math.multiplyExact(max, element.slots));
            case MAP -> Math.multiplyExact(max, 1 + element.slots);
            default -> 1;
        };
        for (int i = 0; kind == ValueKind.RECORD && i < max; i++)
        {
            members.add(new Member(words.next(), words.next(), parse(words, depth + 1), slots));
            slots = Math.addExact(slots, members.get(i).shape.slots);
        }

        return new Shape(kind, min, max, names, element, List.copyOf(members), slots);
    }

    /** Returns the field of a record with a name, or null. */
    public Member member(final String name)
    {
        return members.stream().filter((member) -> member.name.equals(name)).findFirst().orElse(null);
    }

    /** Returns the first slot of an element of a list or a map. In a map, the slot before has its id plus one. */
    public int slotOf(final int at, final int index)
    {
        return at + 1 + index * (kind == ValueKind.MAP ? 1 + element.slots : element.slots);
    }

    /** Returns the name of the first field whose slots are no valid value, or null. Allocates nothing if all are. */
    public String misfit(final int[] values, final int at)
    {
        final int value = slots == 0 ? 0 : values[at];
        final boolean isValid = switch (kind)
        {
            case BOOL, INT, LIST -> value >= min && value <= max;
            case FLOAT -> Float.intBitsToFloat(value) >= min && Float.intBitsToFloat(value) <= max;
            case DOUBLE -> Double.isFinite(Double.longBitsToDouble(Slots.getLong(values, at)));
            case TEXT -> value >= 0 && value <= max && Slots.isUtf8(values, at);
            case ENUM -> value >= 0 && value < max;
            default -> true;
        };
        String misfit = isValid ? null : "";
        for (int i = 0; misfit == null && kind == ValueKind.LIST && i < value; i++)
        {
            misfit = element.misfit(values, slotOf(at, i));
        }

        for (int i = 0; misfit == null && i < members.size(); i++)
        {
            final Member member = members.get(i);
            misfit = member.shape.misfit(values, at + member.offset);
            misfit = misfit == null ? null : misfit.isEmpty() ? member.name : member.name + "." + misfit;
        }

        return misfit;
    }
}
