package io.muster.game.typed.wire;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A player's copy of the state of a typed game, for one seat. Pass it all states and events of that seat. It learns the
 * types from the game, so it works for any typed game.
 */
public final class Mirror
{
    private final RunReader reader = new RunReader();
    private final Map<Integer, DirectBuffer> pieces = new TreeMap<>();
    private final Queue<DirectBuffer> events = new ArrayDeque<>();
    private final Queue<DirectBuffer> earlyParts = new ArrayDeque<>();

    /** A spectator gets a whole state and a delta after it, whose parts may arrive in any order. */
    private final ArrivingDelta whole = new ArrivingDelta();
    private final ArrivingDelta delta = new ArrivingDelta();
    private GameShape shape;
    private int piecesCount;
    private int[] slots;
    private int tick;
    private int reportedTick;
    private boolean hasGap;
    private boolean isClosed;

    /**
     * The identity of an entity in format 2.
     *
     * @param birth differs for another entity with the same id.
     * @param jumps changes when the entity has jumped, so that its position must not be interpolated.
     */
    public record Life(int birth, int jumps)
    {
        /** The slot of a life has the jumps in so many low bits, and the birth above them. */
        public static final int JUMP_BITS = 4;
    }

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

    /**
     * Returns the life of an entity; null if the state lacks the entity, or the game has format 1.
     *
     * @param field of the state with the entities, with dots between the names of nested fields.
     */
    public Life lifeOf(final String field, final int id)
    {
        Shape part = tick == 0 ? null : shape.state();
        int at = 0;
        for (final String name : field.split("\\."))
        {
            final Shape.Member member = part == null ? null : part.member(name);
            part = member == null ? null : member.shape();
            at += member == null ? 0 : member.offset();
            while (part != null && (part.is(Shape.HIDDEN) || part.is(Shape.OPTIONAL)))
            {
                part = slots[at++] == 0 ? null : part.element();
            }
        }

        for (int i = 0; part != null && part.is(Shape.ENTITIES) && i < part.max(); i++)
        {
            if (slots[part.slotOf(at, i) - 1] == id + 1)
            {
                final int life = slots[part.slotOf(at, i) + part.element().slots()];
                return new Life(life >>> Life.JUMP_BITS, life & ~(-1 << Life.JUMP_BITS));
            }
        }

        return null;
    }

    /** Handles a state of the seat, which is a whole buffer. Returns true if {@link #state} has advanced. */
    public boolean onState(final int key, final DirectBuffer payload)
    {
        if (key < GameShape.SHAPE_KEY || key >= GameShape.FIRST_LARGE_PART_KEY)
        {
            return key >= GameShape.FIRST_PART_KEY && onPart(key, copyOf(payload, 0));
        }

        final String text = shape != null ? null : textWith(key, payload);
        if (text == null)
        {
            return false;
        }

        shape = GameShape.parse(text);
        slots = new int[shape.state().slots()];
        applyEarlyParts();
        return applyParts() || tick != 0;
    }

    /** Returns the text of the shape, or null while pieces of it are missing. */
    private String textWith(final int key, final DirectBuffer payload)
    {
        if (key == GameShape.SHAPE_KEY)
        {
            final String text = payload.getStringWithoutLengthUtf8(0, payload.capacity());
            if (!text.startsWith(GameShape.NOTICE_START))
            {
                return text;
            }

            piecesCount = Integer.parseInt(text.substring(GameShape.NOTICE_START.length()).split(" ")[0]);
        }
        else
        {
            pieces.put(key, copyOf(payload, 0));
        }

        if (piecesCount == 0 || pieces.size() < piecesCount)
        {
            return null;
        }

        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        pieces.values().forEach((piece) -> bytes.writeBytes(piece.byteArray()));
        pieces.clear();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Releases the events that still wait for their state. Call it when the seat is closed. */
    public void onSeatClosed()
    {
        isClosed = true;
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

    /** As {@link #nextEvent}, but an event also waits for the state of its tick, or for {@link #onSeatClosed}. */
    public Event nextEventAfterState()
    {
        final DirectBuffer next = events.peek();
        final boolean isEarly = next != null && !isClosed && next.getByte(0) != GameShape.REFUSAL_EVENT &&
            reader.wrap(next, 1, next.capacity() - 1).getTickOfEvent() > tick;
        return isEarly ? null : nextEvent();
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
            onPart(GameShape.FIRST_PART_KEY, earlyParts.remove());
        }
    }

    private boolean onPart(final int key, final DirectBuffer part)
    {
        final int header = reader.wrap(part, 0, part.capacity()).getByte();
        final int newTick = reader.getVarint();
        final int base = newTick - reader.getVarint();
        if (newTick <= tick)
        {
            return false;
        }

        (base == 0 ? whole : delta).add(newTick, base,
            key < GameShape.SHAPE_KEY ? header & ~GameShape.LAST_PART : key - GameShape.FIRST_LARGE_PART_KEY, part);
        hasGap |= base > tick;
        return applyParts();
    }

    private boolean applyParts()
    {
        final int before = tick;
        tick = shape == null ? 0 : delta.applyTo(slots, whole.applyTo(slots, tick));
        return tick != before;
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
