package io.muster.replay.text;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.Map;

/**
 * Reads the state in the snapshots of typed games without their jars. A game sends its types to each player that joins,
 * so its journal has them. A snapshot begins with the hash of the types, and then has the state.
 */
final class TypedSnapshots
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int GAMES_MAX = 1_000;

    private final Map<Integer, Shape> statesByHash = new HashMap<>();

    /** Takes the payload of a state with the key {@link GameShape#SHAPE_KEY}. */
    void learn(final String types)
    {
        try
        {
            if (statesByHash.size() < GAMES_MAX)
            {
                statesByHash.computeIfAbsent(types.hashCode(), (hash) -> GameShape.parse(types).state());
            }
        }
        catch (final IllegalArgumentException ignore)
        {
            // A game of bytes may use that key for anything.
        }
    }

    /** Returns the fields as JSON, or null if the snapshot is not of a known typed game. */
    String jsonOf(final byte[] snapshot)
    {
        final RunReader reader = new RunReader().wrap(new UnsafeBuffer(snapshot), 0, snapshot.length);
        final Shape state = statesByHash.get(reader.getVarint());
        if (state == null)
        {
            return null;
        }

        final int[] slots = new int[state.slots()];
        reader.getEnded(slots);
        try
        {
            return reader.isMalformed() ? null : JSON.valueToTree(Values.readRecord(state, slots, 0)).toString();
        }
        catch (final IndexOutOfBoundsException corrupt)
        {
            return null;
        }
    }
}
