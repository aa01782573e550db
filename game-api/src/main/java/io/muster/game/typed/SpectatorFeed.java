package io.muster.game.typed;

import io.muster.game.Stage;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

/**
 * Sends the state to the spectators, who cannot acknowledge it.
 * <p>
 * They get a whole state now and then, and under other keys the delta from that state. A game node keeps and repeats
 * the newest value of each key, so these two serve a spectator after any loss, outage or reload.
 * <p>
 * Below feature level 6 they get each change as an event, since standbys and captures of 25af58f2 compare the outputs.
 */
final class SpectatorFeed
{
    /** The delay of a whole state for a client of 25af58f2, which drops one that arrives after a later delta. */
    private static final int WHOLE_STATE_TICKS = 100;

    /** A whole state of format 1 needs the keys before this key. */
    private static final int SMALL_DELTA_KEY = 57;

    /** The bits of {@link #mark}. */
    private static final int NEEDS_WHOLE = 1;
    private static final int NEEDS_DELTA = 2;

    private final Stage stage;
    private final DeltaParts parts;
    private final int spectatorsMax;
    private final boolean isLarge;
    private final boolean sendsStates;

    /** With events a sum that changes with the spectators. With states what they have yet to be sent. */
    private int mark;

    /** With events the tick of the last delta. With states the bytes of deltas that may precede a whole state. */
    private int credit;
    private int wholeTick;

    /** Only in format 2. */
    private int wholeParts;

    SpectatorFeed(final Stage stage, final DeltaParts parts, final TypedGameType<?, ?> type, final boolean sendsStates)
    {
        this.stage = stage;
        this.parts = parts;
        this.sendsStates = sendsStates;
        spectatorsMax = type.spectatorsMax();
        isLarge = type.shape().format() == 2;
    }

    /** Returns the base of the next delta, or {@link Views#ABSENT} without spectators. */
    int base()
    {
        for (int i = 0; i < spectatorsMax; i++)
        {
            if (stage.spectator(i) != null)
            {
                return wholeTick;
            }
        }

        return Views.ABSENT;
    }

    void onJoin()
    {
        mark |= NEEDS_WHOLE;
    }

    /** Has the next tick send a delta even without a change, since an event waits for it. */
    void onBroadcast()
    {
        mark |= sendsStates && base() != Views.ABSENT ? NEEDS_DELTA : 0;
    }

    void publish(final int tick, final View view, final boolean isWatched)
    {
        if (!sendsStates)
        {
            publishEvents(tick, view);
            return;
        }

        final boolean isOld = !isLarge && tick - wholeTick >= WHOLE_STATE_TICKS;
        if (isWatched && ((mark & NEEDS_WHOLE) != 0 || isOld ||
            (view.isChanged() || mark != 0) && !sendDelta(tick, view)))
        {
            credit = parts.encode(view, tick, 0).bytes();
            wholeTick = tick;
            sendToAll(isLarge ? GameShape.FIRST_LARGE_PART_KEY : GameShape.FIRST_PART_KEY, wholeParts);
            wholeParts = isLarge ? parts.count() : 0;
        }

        mark = 0;
    }

    /** Deltas grow. Once they have cost as much as a whole state, a new whole state is cheaper: returns false. */
    private boolean sendDelta(final int tick, final View view)
    {
        final int firstKey = isLarge ? GameShape.FIRST_PART_KEY : SMALL_DELTA_KEY;
        credit -= parts.encode(view, tick, wholeTick).bytes();
        final boolean fits = credit > 0 && firstKey + parts.count() <= GameShape.SHAPE_KEY;
        if (fits)
        {
            sendToAll(firstKey, 0);
        }

        return fits;
    }

    private void sendToAll(final int firstKey, final int earlierCount)
    {
        for (int i = 0; i < spectatorsMax; i++)
        {
            if (stage.spectator(i) != null)
            {
                parts.send(stage.seatsMax() + i, firstKey);
                parts.clearSurplus(stage.seatsMax() + i, earlierCount);
            }
        }
    }

    private void publishEvents(final int tick, final View view)
    {
        int sum = 0;
        for (int i = 0; i < spectatorsMax; i++)
        {
            sum += stage.spectator(i) == null ? 0 : Long.hashCode(stage.spectator(i).userId()) * (2 * i + 1);
        }

        final boolean isWhole = sum != mark || tick - wholeTick >= WHOLE_STATE_TICKS;
        if (sum != 0 && (isWhole || view.isChanged()))
        {
            parts.encode(view, tick, isWhole ? 0 : credit);
            for (int next = 0; next < parts.count() * spectatorsMax; next++)
            {
                if (stage.spectator(next % spectatorsMax) != null)
                {
                    parts.sendAsEvent(next / spectatorsMax, next % spectatorsMax);
                }
            }

            credit = tick;
            wholeTick = isWhole ? tick : wholeTick;
        }

        mark = sum;
    }

    void write(final RunWriter out)
    {
        out.putVarint(mark).putVarint(credit).putVarint(wholeTick);
        if (isLarge)
        {
            out.putVarint(wholeParts);
        }
    }

    void read(final RunReader in)
    {
        mark = in.getVarint();
        credit = in.getVarint();
        wholeTick = in.getVarint();
        wholeParts = isLarge ? in.getVarint() : 0;
    }
}
