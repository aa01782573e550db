package io.muster.game.typed;

import io.muster.game.Stage;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;

/** One delta at a time, divided into parts that each fit into a state or an event. */
final class DeltaParts
{
    /** Each part begins with the two bytes that make it an event. A state omits them. */
    private static final int EVENT_BYTES = 2;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final RunWriter writer = new RunWriter();

    /** The index of each part, and of the end of the last part. */
    private final IntArrayList starts = new IntArrayList();
    private final Stage stage;
    private final int slots;

    DeltaParts(final Stage stage, final int slots)
    {
        this.stage = stage;
        this.slots = slots;
    }

    DeltaParts encode(final View view, final int tick, final int base)
    {
        starts.clear();
        starts.addInt(writer.wrap(buffer, 0).end());
        for (int part = 0, slot = 0; part == 0 || slot < slots; part++)
        {
            final int start = writer.end();
            writer.putByte(GameShape.EVENT_MARK).putByte(GameShape.DELTA_EVENT).putByte(0).putVarint(tick)
                .putVarint(tick - base);
            slot = view.putRuns(writer, base, slot, start + Stage.OUTPUT_BYTES_MAX);
            buffer.putByte(start + EVENT_BYTES,
                (byte)(slot < slots ? part & ~GameShape.LAST_PART : part | GameShape.LAST_PART));
            starts.addInt(writer.end());
        }

        return this;
    }

    int count()
    {
        return starts.size() - 1;
    }

    int bytes()
    {
        return writer.end();
    }

    /** Sends the parts as states. @param place as in {@link Stage#sendTypedState}. */
    void send(final int place, final int firstKey)
    {
        for (int part = 0; part < count(); part++)
        {
            final int start = starts.getInt(part) + EVENT_BYTES;
            stage.sendTypedState(place, firstKey + part, buffer, start, starts.getInt(part + 1) - start);
        }
    }

    /** Empties the keys of format 2 that a longer delta has used. Their node would keep and repeat those parts. */
    void clearSurplus(final int place, final int earlierCount)
    {
        for (int part = count(); part < earlierCount; part++)
        {
            stage.sendTypedState(place, GameShape.FIRST_LARGE_PART_KEY + part, buffer, 0, 0);
        }
    }

    void sendAsEvent(final int part, final int spectator)
    {
        stage.sendToSpectator(spectator, buffer, starts.getInt(part), starts.getInt(part + 1) - starts.getInt(part));
    }
}
