package io.muster.game.typed.wire;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * A player's copy of the state of a typed game, for one seat. Pass it all states and events of that seat. It learns the
 * types from the game, so it works for any typed game.
 */
public final class Mirror
{
    private static final int PARTS_MAX = GameShape.SHAPE_KEY - GameShape.FIRST_PART_KEY;

    private final RunReader reader = new RunReader();
    private final DirectBuffer[] parts = new DirectBuffer[PARTS_MAX];
    private final Queue<DirectBuffer> events = new ArrayDeque<>();
    private final Queue<DirectBuffer> earlyParts = new ArrayDeque<>();
    private GameShape shape;
    private int[] slots;
    private int tick;
    private int reportedTick;
    private boolean hasGap;

    /** The delta whose parts are arriving. */
    private int partsTick;
    private int partsBase;
    private int partsCount;

    /** An event of the game. The name {@link #REFUSED} has the field {@code reason}. */
    public record Event(String name, Map<String, Object> fields)
    {
        /** The name of the event for an input that does not fit its declaration. */
        public static final String REFUSED = "InputRefused";
    }

    /** Returns the declaration of the game, or null before it has arrived. */
    public GameShape shape()
    {
        return shape;
    }

    /** Returns the tick of the state; 0 before the first whole state. */
    public int tick()
    {
        return tick;
    }

    /** Returns a copy of the state, as {@link Values} has it; empty before the first whole state. */
    public Map<String, Object> state()
    {
        return tick == 0 ? Map.of() : Values.readRecord(shape.state(), slots, 0);
    }

    /** Handles a state of the seat, which is a whole buffer. Returns true if {@link #state} has advanced. */
    public boolean onState(final int key, final DirectBuffer payload)
    {
        if (key == GameShape.SHAPE_KEY && shape == null)
        {
            shape = GameShape.parse(payload.getStringWithoutLengthUtf8(0, payload.capacity()));
            slots = new int[shape.state().slots()];
            applyEarlyParts();
            return applyParts() || tick != 0;
        }

        return key >= GameShape.FIRST_PART_KEY && key < GameShape.SHAPE_KEY && onPart(copyOf(payload, 0));
    }

    /** Handles an event of the seat, which is a whole buffer. Returns false if the event is not typed. */
    public boolean onEvent(final DirectBuffer payload)
    {
        final boolean isTyped = payload.capacity() >= 2 && payload.getByte(0) == (byte)GameShape.EVENT_MARK;
        if (isTyped && payload.getByte(1) == GameShape.DELTA_EVENT)
        {
            earlyParts.add(copyOf(payload, 2));
            applyEarlyParts();
        }
        else if (isTyped)
        {
            events.add(copyOf(payload, 1));
        }

        return isTyped;
    }

    /** Returns the next typed event, or null. Events wait here until the {@link #shape} has arrived. */
    public Event nextEvent()
    {
        final DirectBuffer next = shape == null ? null : events.poll();
        if (next == null)
        {
            return null;
        }

        final int kind = reader.wrap(next, 0, next.capacity()).getByte();
        if (kind == GameShape.REFUSAL_EVENT)
        {
            return new Event(Event.REFUSED, Map.of("reason", next.getStringWithoutLengthUtf8(1, next.capacity() - 1)));
        }

        final Shape.Member event = shape.events().members().get(kind - GameShape.FIRST_DECLARED_EVENT);
        final int[] fields = new int[event.shape().slots()];
        reader.getRuns(fields, fields.length);
        return new Event(event.name(), Values.readRecord(event.shape(), fields, 0));
    }

    private static DirectBuffer copyOf(final DirectBuffer payload, final int offset)
    {
        final byte[] copy = new byte[payload.capacity() - offset];
        payload.getBytes(offset, copy);
        return new UnsafeBuffer(copy);
    }

    /** The deltas of a spectator build on each other, so none may be replaced before the shape has arrived. */
    private void applyEarlyParts()
    {
        while (shape != null && !earlyParts.isEmpty())
        {
            onPart(earlyParts.remove());
        }
    }

    private boolean onPart(final DirectBuffer part)
    {
        final int header = reader.wrap(part, 0, part.capacity()).getByte();
        final int newTick = reader.getVarint();
        final int base = newTick - reader.getVarint();
        if (newTick <= tick || newTick < partsTick || (header & PARTS_MAX) == PARTS_MAX)
        {
            return false;
        }

        if (newTick != partsTick || base != partsBase)
        {
            Arrays.fill(parts, null);
            partsTick = newTick;
            partsBase = base;
            partsCount = 0;
        }

        parts[header & PARTS_MAX] = part;
        partsCount = (header & GameShape.LAST_PART) == 0 ? partsCount : (header & PARTS_MAX) + 1;
        hasGap |= base > tick;
        return applyParts();
    }

    private boolean applyParts()
    {
        if (shape == null || partsCount == 0 || partsBase > tick ||
            Arrays.asList(parts).subList(0, partsCount).contains(null))
        {
            return false;
        }

        if (partsBase == 0)
        {
            Arrays.fill(slots, 0);
        }

        for (int i = 0; i < partsCount; i++)
        {
            reader.wrap(parts[i], 1, parts[i].capacity() - 1).getVarint();
            reader.getVarint();
            reader.getRuns(slots, slots.length);
        }

        tick = partsTick;
        partsCount = 0;
        return true;
    }

    /** True if the game should be told the tick of this state. Every input does so; otherwise send {@link #ack}. */
    public boolean isAckDue()
    {
        return hasGap || tick != reportedTick;
    }

    /** Returns the input that only acknowledges the state. A few times a second are enough. */
    public DirectBuffer ack()
    {
        return encode(0, 0, new int[0]);
    }

    /**
     * Returns an input for the game.
     *
     * @param arguments   as {@link Values} has them; one that is missing gets the valid value nearest to zero.
     * @param ticksBehind the player sees a state that is so many ticks older than this one.
     * @throws IllegalArgumentException if the game has no such input, or the arguments do not fit.
     * @throws IllegalStateException    before the {@link #shape} has arrived.
     */
    public DirectBuffer input(final String name, final Map<?, ?> arguments, final int ticksBehind)
    {
        if (shape == null)
        {
            throw new IllegalStateException("the types of the game have not arrived yet");
        }

        final Shape.Member input = shape.inputs().member(name);
        if (input == null)
        {
            throw new IllegalArgumentException("the game has no input " + name);
        }

        final int[] values = new int[input.shape().slots()];
        Values.write(input.shape(), arguments, values, 0);
        final String misfit = input.shape().misfit(values, 0);
        if (misfit != null)
        {
            throw new IllegalArgumentException(name + "." + misfit + " is outside its limits");
        }

        return encode(1 + shape.inputs().members().indexOf(input), ticksBehind, values);
    }

    /** Returns any valid input, for bots; an {@link #ack} while none is known. */
    public DirectBuffer randomInput(final RandomGenerator random)
    {
        final List<Shape.Member> inputs = shape == null ? List.of() : shape.inputs().members();
        final Shape.Member input = inputs.isEmpty() ? null : inputs.get(random.nextInt(inputs.size()));
        return input == null ? ack() : input(input.name(), (Map<?, ?>)Values.random(input.shape(), random), 0);
    }

    private DirectBuffer encode(final int number, final int ticksBehind, final int[] values)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new RunWriter().wrap(buffer, 0).putByte(number).putVarint(tick).putVarint(ticksBehind)
            .putRuns(values, values.length).end();
        reportedTick = tick;
        hasGap = false;
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }
}
