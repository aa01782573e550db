package io.muster.game.typed.wire;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The declaration of a typed game, and the constants of its messages.
 *
 * @param text   as it is sent to players: a record of the three others.
 * @param inputs a record with a record of parameters for each input.
 * @param events a record with a record for each event.
 */
public record GameShape(String text, Shape state, Shape inputs, Shape events)
{
    /** The state key of the text. */
    public static final int SHAPE_KEY = 63;

    /** The state key of the first part of a delta. A typed game may use the lower keys for bytes of its own. */
    public static final int FIRST_PART_KEY = 32;

    /** The first byte of each typed event. No text in UTF-8 has it. */
    public static final int EVENT_MARK = 0xF5;

    /** Marks the last part of a delta in its first byte, whose lower bits have the number of the part. */
    public static final int LAST_PART = 0x80;

    /** The kinds of event: a part of a delta for a spectator, a refused input, and the first declared event. */
    public static final int DELTA_EVENT = 0;
    public static final int REFUSAL_EVENT = 1;
    public static final int FIRST_DECLARED_EVENT = 2;

    /** In format 2, the state key of the first piece of the text, and of the first part of a delta. */
    public static final int FIRST_PIECE_KEY = 64;
    public static final int FIRST_LARGE_PART_KEY = 80;

    /** The number of state keys that a typed game can use. */
    public static final int KEYS_MAX = 255;

    /** The most slots of a state in format 2, all of which fit into the parts of one delta. */
    public static final int LARGE_SLOTS_MAX = 140_000;

    /**
     * The text under {@link #SHAPE_KEY} in format 2, around the number of the pieces. A client that knows only format
     * 1 reads it as a game with other types.
     */
    public static final String NOTICE_START = "record 3 state - format2-for-a-newer-SDK ";
    public static final String NOTICE_END = " inputs - record 0 events - record 0";

    /** @throws IllegalArgumentException if the text is not that of a game. */
    public static GameShape parse(final String text)
    {
        final List<Shape> parts = Shape.parse(text).members().stream().map(Shape.Member::shape).toList();
        final int slotsMax = formatOf(text) == 1 ? Shape.SLOTS_MAX : LARGE_SLOTS_MAX;
        if (parts.size() != 3 || parts.stream().anyMatch((part) -> part.slots() > slotsMax))
        {
            throw new IllegalArgumentException("a game has a state, inputs and events, each of at most " +
                slotsMax + " slots");
        }

        return new GameShape(text, parts.get(0), parts.get(1), parts.get(2));
    }

    /** Returns the number by which a client announces these types: the low 40 bits of the text's FNV-1a. */
    public long hash()
    {
        return hashOf(text);
    }

    /** Returns the number by which a client names a text: its types, or its balance data. */
    public static long hashOf(final String text)
    {
        long hash = 0xCBF2_9CE4_8422_2325L;
        for (final byte next : text.getBytes(StandardCharsets.UTF_8))
        {
            hash = (hash ^ next & 0xFF) * 0x100_0000_01B3L;
        }
        return hash & 0xFF_FFFF_FFFFL;
    }

    /**
     * Describes the first thing that a client with these types expects and a game lacks; null if the client can read
     * the game. The SDKs decide in the same way. Fields that no client sees do not count.
     */
    public String mismatch(final GameShape game)
    {
        return Stream.of(
            state.mismatch(game.state, "state"),
            inputs.mismatch(game.inputs, "inputs"),
            events.mismatch(game.events, "events")).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Returns 1 or 2. */
    public int format()
    {
        return formatOf(text);
    }

    private static int formatOf(final String text)
    {
        return text.startsWith("type ") ? 2 : 1;
    }
}
