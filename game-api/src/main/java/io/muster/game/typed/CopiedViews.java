package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

import java.util.stream.Stream;

/** The views of format 1: each is a copy of the state, in which the hidden slots are zero. */
final class CopiedViews implements Views
{
    private final Sightlines sightlines;

    /** The view of the spectators, and then those of the seats unless they share it. */
    private final CopiedView[] views;
    private int tick;
    private int[] state;

    CopiedViews(final Sightlines sightlines, final int slots, final int seats)
    {
        this.sightlines = sightlines;
        views = Stream.generate(() -> new CopiedView(new int[slots], new int[slots]))
            .limit(sightlines.dependsOnSeat() ? 1 + seats : 1).toArray(CopiedView[]::new);
    }

    @Override
    public View of(final int seat)
    {
        return views[views.length == 1 ? 0 : 1 + seat];
    }

    @Override
    public void advance(final int newTick, final int[] newState)
    {
        tick = newTick;
        state = newState;
        sightlines.locate(state);
    }

    @Override
    public void update(final int seat, final int ack)
    {
        if (seat == SPECTATOR || ack != ABSENT && views.length > 1)
        {
            views[1 + seat].update(tick, sightlines.visibleTo(seat, state));
        }
    }

    @Override
    public void write(final RunWriter writer, final int[] ignored)
    {
        for (final CopiedView view : views)
        {
            writer.putEnded(view.slots).putEnded(view.stamps);
        }
    }

    @Override
    public void read(final RunReader reader, final int[] ignored)
    {
        for (final CopiedView view : views)
        {
            reader.getEnded(view.slots);
            reader.getEnded(view.stamps);
        }
    }
}
