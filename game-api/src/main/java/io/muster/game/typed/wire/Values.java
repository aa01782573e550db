package io.muster.game.typed.wire;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts between slots and plain objects. A record is a map by name, entities are a map by id, and an enum is the
 * name of its constant. The other values are lists, strings, booleans and numbers.
 * <p>
 * In format 2 a record lacks its hidden fields, an absent value is null, and an object of a sealed hierarchy has the
 * name of its class under {@link #TYPE}.
 */
public final class Values
{
    /** The key of the name of a class. */
    public static final String TYPE = "$type";

    private Values()
    {
    }

    /** Returns the value in some slots. */
    public static Object read(final Shape shape, final int[] slots, final int at)
    {
        return switch (shape.kind())
        {
            case BOOL -> slots[at] != 0;
            case INT -> slots[at];
            case FLOAT -> Float.intBitsToFloat(slots[at]);
            case LONG -> Slots.getLong(slots, at);
            case DOUBLE -> Double.longBitsToDouble(Slots.getLong(slots, at));
            case TEXT -> Slots.getText(slots, at);
            case ENUM -> shape.names().get(slots[at]);
            case LIST -> readList(shape, slots, at);
            case MAP -> readMap(shape, slots, at);
            case RECORD -> readRecord(shape, slots, at);
        };
    }

    /** Returns the fields of a record, in their order. */
    public static Map<String, Object> readRecord(final Shape shape, final int[] slots, final int at)
    {
        final Map<String, Object> fields = new LinkedHashMap<>();
        if (shape.is(Shape.UNION))
        {
            final Shape.Member chosen = shape.members().stream().filter((it) -> slots[at + it.offset()] != 0)
                .findFirst().orElse(shape.members().get(0));
            fields.put(TYPE, chosen.name());
            fields.putAll(readRecord(chosen.shape().element(), slots, at + chosen.offset() + 1));
            return fields;
        }

        shape.members().stream().filter((it) -> !it.shape().is(Shape.HIDDEN) || slots[at + it.offset()] != 0)
            .forEach((it) -> fields.put(it.name(), read(it.shape(), slots, at + it.offset())));
        return fields;
    }

    private static Object readList(final Shape shape, final int[] slots, final int at)
    {
        final List<Object> list =
            IntStream.range(0, slots[at]).mapToObj((i) -> read(shape.element(), slots, shape.slotOf(at, i))).toList();
        if (shape.is(Shape.DICT))
        {
            final Map<Object, Object> entries = new LinkedHashMap<>();
            list.forEach((it) -> entries.put(((Map<?, ?>)it).get("key"), ((Map<?, ?>)it).get("value")));
            return entries;
        }

        return shape.names().isEmpty() ? list : list.isEmpty() ? null : list.get(0);
    }

    private static Map<Integer, Object> readMap(final Shape shape, final int[] slots, final int at)
    {
        final Map<Integer, Object> entities = new TreeMap<>();
        IntStream.range(0, shape.max()).map((i) -> shape.slotOf(at, i)).filter((slot) -> slots[slot - 1] != 0)
            .forEach((slot) -> entities.put(slots[slot - 1] - 1, read(shape.element(), slots, slot)));
        return entities;
    }

    /**
     * Writes the value of an input into slots that are zero.
     *
     * @param value null for the valid value that is nearest to zero.
     * @throws IllegalArgumentException if the value is of another kind, or too long.
     */
    public static void write(final Shape shape, final Object value, final int[] slots, final int at)
    {
        final Object given = value != null ? value : standardOf(shape);
        switch (shape.kind())
        {
            case BOOL -> slots[at] = as(Boolean.class, given) ? 1 : 0;
            case INT -> slots[at] = as(Integer.class, given);
            case FLOAT -> slots[at] = Float.floatToIntBits(as(Number.class, given).floatValue());
            case LONG -> Slots.putLong(longOf(as(Number.class, given)), slots, at);
            case DOUBLE -> Slots.putLong(Double.doubleToLongBits(as(Number.class, given).doubleValue()), slots, at);
            case TEXT -> Slots.putText(as(String.class, given), slots, at, shape.max());
            case ENUM -> slots[at] = shape.names().indexOf(given.toString());
            case LIST ->
            {
                final List<?> list = as(List.class, given);
                slots[at] = list.size();
                IntStream.range(0, Math.min(list.size(), shape.max()))
                    .forEach((i) -> write(shape.element(), list.get(i), slots, shape.slotOf(at, i)));
            }
            default -> writeRecord(shape, as(Map.class, given), slots, at);
        }
    }

    private static long longOf(final Number number)
    {
        try
        {
            return new BigDecimal(number.toString()).longValueExact();
        }
        catch (final ArithmeticException ex)
        {
            throw new IllegalArgumentException(number + " is no long", ex);
        }
    }

    private static void writeRecord(final Shape shape, final Map<?, ?> fields, final int[] slots, final int at)
    {
        fields.keySet().stream().filter((name) -> shape.member(name.toString()) == null).findFirst().ifPresent((name) ->
        {
            throw new IllegalArgumentException("the game has no field " + name);
        });
        shape.members().forEach((it) -> write(it.shape(), fields.get(it.name()), slots, at + it.offset()));
    }

    private static Object standardOf(final Shape shape)
    {
        return switch (shape.kind())
        {
            case BOOL -> false;
            case TEXT -> "";
            case ENUM -> shape.names().get(0);
            case LIST -> List.of();
            case MAP, RECORD -> Map.of();
            default -> Math.max(shape.min(), Math.min(0, shape.max()));
        };
    }

    private static <T> T as(final Class<T> type, final Object value)
    {
        if (!type.isInstance(value))
        {
            throw new IllegalArgumentException(value + " is no " + type.getSimpleName());
        }

        return type.cast(value);
    }

    /** Returns a valid value for an input. Numbers without a narrow range are from 0 to 99. */
    public static Object random(final Shape shape, final RandomGenerator random)
    {
        final boolean isNarrow = (long)shape.max() - shape.min() < Short.MAX_VALUE || shape.min() > 0 ||
            shape.max() < 99;
        return switch (shape.kind())
        {
            case BOOL -> random.nextBoolean();
            case INT, FLOAT -> (int)(isNarrow ? random.nextLong(shape.min(), shape.max() + 1L) : random.nextInt(100));
            case LONG, DOUBLE -> random.nextInt(100);
            case TEXT -> "x".repeat(random.nextInt(Math.min(shape.max(), 8) + 1));
            case ENUM -> shape.names().get(random.nextInt(shape.max()));
            case LIST -> Stream.generate(() -> random(shape.element(), random))
                .limit(random.nextInt(Math.min(shape.max(), 4) + 1)).toList();
            default -> shape.members().stream()
                .collect(Collectors.toMap(Shape.Member::name, (member) -> random(member.shape(), random)));
        };
    }
}
