package io.muster.game.typed.wire;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The type of a value, and its layout as a fixed number of 32-bit slots.
 *
 * @param min     of a number in an input.
 * @param max     of a number in an input; the bytes of a text; the size of a list or a map.
 * @param names   the constants of an enum; otherwise nothing, or the word that {@link #is} tests.
 * @param element of a list or a map; otherwise null.
 * @param members of a record.
 */
public record Shape(
    ValueKind kind, int min, int max, List<String> names, Shape element, List<Member> members, int slots)
{
    /** The most slots of a state in format 1, all of which fit into the parts of one delta. */
    public static final int SLOTS_MAX = 20_000;

    /** A list of at most one element, which is empty for null. This and the following words are of format 2. */
    public static final String OPTIONAL = "optional";

    /** A list of at most one element, which is empty for a client that may not see the field. */
    public static final String HIDDEN = "hidden";

    /** A list of records with the fields {@code key} and {@code value}. */
    public static final String DICT = "dict";

    /** A record with an optional field for each class of a sealed hierarchy. */
    public static final String UNION = "union";

    /** A map in which a slot with the {@link Mirror.Life} of each entity follows its fields. */
    public static final String ENTITIES = "entities";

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
        return new ShapeParser().parse(text);
    }

    /** True if this list, map or record has the meaning of a word such as {@link #OPTIONAL}. */
    public boolean is(final String word)
    {
        return kind != ValueKind.ENUM && names.contains(word);
    }

    /** Returns the field of a record with a name, or null. */
    public Member member(final String name)
    {
        return members.stream().filter((member) -> member.name.equals(name)).findFirst().orElse(null);
    }

    /** As {@link GameShape#mismatch}. @param actual null if the game lacks this value. */
    String mismatch(final Shape actual, final String path)
    {
        if (is(HIDDEN) || actual != null && actual.is(HIDDEN))
        {
            return is(HIDDEN) ? element.mismatch(actual, path) : mismatch(actual.element, path);
        }
        if (actual == null || !actual.word().equals(word()))
        {
            return path + " is " + (actual == null ? "missing" : actual.word()) + " in the game, but " + word() +
                " in the client";
        }
        if (kind == ValueKind.ENUM)
        {
            return names.stream().filter((name) -> !actual.names.contains(name)).findFirst()
                .map((name) -> path + " has no constant " + name + " in the game").orElse(null);
        }
        return element != null ? element.mismatch(actual.element, path) :
            members.stream().filter((it) -> !it.role.equals("nobody")).map((it) -> it.shape.mismatch(
                actual.member(it.name) == null ? null : actual.member(it.name).shape, path + "." + it.name))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** A client reads entities as a map. */
    private String word()
    {
        return kind == ValueKind.ENUM || names.isEmpty() || is(ENTITIES) ?
            kind.name().toLowerCase(Locale.ROOT) : names.get(0);
    }

    /** Returns the first slot of an element of a list or a map. In a map, the slot before has its id plus one. */
    public int slotOf(final int at, final int index)
    {
        return at + 1 + index * stride();
    }

    /** Returns the number of slots from one element of a list or a map to the next. */
    public int stride()
    {
        return kind == ValueKind.MAP ? 1 + element.slots + names.size() : element.slots;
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
