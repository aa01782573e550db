package io.muster.replay.instance;

import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import io.muster.replay.text.TypedMessage;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates the inputs of one version of a typed game for another version, by the names of inputs and parameters. */
final class InputTranslation
{
    private static final byte[] MALFORMED = {};

    /** The name of the last input; null for an acknowledgement, or for an input that the recorded version refused. */
    String name;

    /** The reason why the last input may not mean the same to the new version, or null. */
    String doubt;

    private final GameShape from;
    private final GameShape to;

    InputTranslation(final GameShape from, final GameShape to)
    {
        this.from = from;
        this.to = to;
    }

    /** Returns the bytes for the new version. An input that it cannot have becomes an acknowledgement. */
    byte[] translate(final byte[] recorded)
    {
        final TypedMessage input = TypedMessage.input(from, recorded);
        final RunReader reader = new RunReader().wrap(new UnsafeBuffer(recorded), 0, recorded.length);
        reader.getByte();
        final int tick = reader.getVarint();
        final int ticksBehind = reader.getVarint();
        name = input == null || input.values() == null ? null : input.name();
        doubt = null;
        if (name == null)
        {
            return TypedMessage.isAck(recorded) ? recorded : MALFORMED;
        }

        final Shape.Member target = to.inputs().member(name);
        final int[] slots = target == null ? null : slotsOf(target.shape(), input.values());
        doubt = slots == null ? "the new version cannot take the input " + input : doubt;
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final RunWriter writer = new RunWriter().wrap(buffer, 0)
            .putByte(slots == null ? 0 : 1 + to.inputs().members().indexOf(target))
            .putVarint(tick).putVarint(ticksBehind);
        if (slots != null)
        {
            writer.putRuns(slots, slots.length);
        }
        return Arrays.copyOf(buffer.byteArray(), writer.end());
    }

    /** Returns null if a parameter has another type now. The game itself refuses a number beyond its new range. */
    private int[] slotsOf(final Shape shape, final Map<String, Object> arguments)
    {
        try
        {
            final int[] slots = new int[shape.slots()];
            Values.write(shape, fitted(shape, arguments), slots, 0);
            return slots;
        }
        catch (final IllegalArgumentException ex)
        {
            return null;
        }
    }

    /** Leaves out the fields that a shape lacks. Those that the value lacks get their defaults. */
    private Object fitted(final Shape shape, final Object value)
    {
        if (value instanceof Map<?, ?> fields && shape.kind() == Shape.ValueKind.RECORD)
        {
            final Map<String, Object> kept = new HashMap<>();
            shape.members().forEach((it) -> kept.put(it.name(), fitted(it.shape(), fields.get(it.name()))));
            doubt = kept.keySet().equals(fields.keySet()) ? doubt : "the input " + name + " has other parameters now";
            return kept;
        }
        return value instanceof List<?> list && shape.element() != null ?
            list.stream().map((it) -> fitted(shape.element(), it)).toList() : value;
    }
}
