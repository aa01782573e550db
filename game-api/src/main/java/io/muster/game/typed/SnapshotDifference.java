package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import org.agrona.DirectBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The first field in which two snapshots of a typed game differ. For hosts.
 *
 * @param field such as {@code state.heroes.3.hp}, with the ids of entities and the indexes of lists.
 * @param one   the value in the first snapshot, as {@link Values} has it; null if it has no such element.
 */
public record SnapshotDifference(String field, Object one, Object other)
{
    /** Returns null if all fields with slots are equal, or if a snapshot is of other types. */
    public static SnapshotDifference of(final TypedGame<?> game, final DirectBuffer one, final DirectBuffer other)
    {
        final Object first = fieldsOf(game, one);
        final Object second = fieldsOf(game, other);
        return first == null || second == null ? null : between("state", first, second);
    }

    private static Object fieldsOf(final TypedGame<?> game, final DirectBuffer snapshot)
    {
        final Shape shape = game.type.shape().state();
        final RunReader reader = new RunReader().wrap(snapshot, 0, snapshot.capacity());
        if (reader.getVarint() != game.type.shape().text().hashCode())
        {
            return null;
        }

        final int[] slots = new int[shape.slots()];
        reader.getEnded(slots);
        return Values.readRecord(shape, slots, 0);
    }

    private static SnapshotDifference between(final String path, final Object one, final Object other)
    {
        final Map<?, ?> ours = partsOf(one);
        final Map<?, ?> theirs = partsOf(other);
        if (ours == null || theirs == null)
        {
            return Objects.equals(one, other) ? null : new SnapshotDifference(path, one, other);
        }

        return Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
            .map((key) -> between(path + "." + key, ours.get(key), theirs.get(key))).filter(Objects::nonNull)
            .findFirst().orElse(null);
    }

    private static Map<?, ?> partsOf(final Object value)
    {
        if (value instanceof List<?> list)
        {
            final Map<Integer, Object> elements = new LinkedHashMap<>();
            list.forEach((element) -> elements.put(elements.size(), element));
            return elements;
        }

        return value instanceof Map<?, ?> map ? map : null;
    }
}
