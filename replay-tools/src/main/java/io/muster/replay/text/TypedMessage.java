package io.muster.replay.text;

import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * An input or an event of a typed game.
 *
 * @param values the arguments or the fields; null if those of an input are not valid.
 */
public record TypedMessage(String name, Map<String, Object> values)
{
    private static final int CHARS_MAX = 2_000;

    /** True if an input of a typed game only acknowledges a state. */
    public static boolean isAck(final byte[] payload)
    {
        return payload.length > 0 && payload[0] == 0;
    }

    /** True if an output of a typed game is a part of a delta for a spectator. */
    public static boolean isDelta(final byte[] payload)
    {
        return kindOf(payload) == GameShape.DELTA_EVENT;
    }

    private static int kindOf(final byte[] payload)
    {
        return payload.length >= 2 && payload[0] == (byte)GameShape.EVENT_MARK ? payload[1] & 0xFF : -1;
    }

    /** Returns the input in any bytes of a player; null for an acknowledgement, or if the game has no such input. */
    public static TypedMessage input(final GameShape game, final byte[] payload)
    {
        final List<Shape.Member> inputs = game.inputs().members();
        final RunReader reader = new RunReader().wrap(new UnsafeBuffer(payload), 0, payload.length);
        final int number = reader.getByte();
        if (number == 0 || number > inputs.size())
        {
            return null;
        }

        final Shape.Member input = inputs.get(number - 1);
        final int[] slots = new int[input.shape().slots()];
        reader.getVarint();
        reader.getVarint();
        reader.getRuns(slots, slots.length);
        // The length of a text or a list is the player's claim, so it is checked before the value is read.
        final boolean isValid = !reader.isMalformed() && input.shape().misfit(slots, 0) == null;
        return new TypedMessage(input.name(), isValid ? Values.readRecord(input.shape(), slots, 0) : null);
    }

    /** Returns the event in an output of a game, or null if the output is not an event. */
    public static TypedMessage event(final GameShape game, final byte[] payload)
    {
        final List<Shape.Member> events = game.events().members();
        final int number = kindOf(payload) - GameShape.FIRST_DECLARED_EVENT;
        if (kindOf(payload) == GameShape.REFUSAL_EVENT)
        {
            return new TypedMessage(Mirror.Event.REFUSED,
                Map.of("reason", new String(payload, 2, payload.length - 2, StandardCharsets.UTF_8)));
        }
        if (number < 0 || number >= events.size())
        {
            return null;
        }

        final Shape.Member event = events.get(number);
        final int[] slots = new int[event.shape().slots()];
        new RunReader().wrap(new UnsafeBuffer(payload), 2, payload.length - 2).getRuns(slots, slots.length);
        try
        {
            return new TypedMessage(event.name(), Values.readRecord(event.shape(), slots, 0));
        }
        catch (final IndexOutOfBoundsException | NegativeArraySizeException ofOtherTypes)
        {
            return null;
        }
    }

    /** Returns the message as a call, such as {@code move(dx=1, dy=0)}. */
    @Override
    public String toString()
    {
        final String text = values == null ? "{invalid arguments}" : ValueText.of(values, CHARS_MAX);
        return ValueText.escaped(name) + "(" + text.substring(1, text.length() - (text.endsWith("}") ? 1 : 0)) + ")";
    }
}
