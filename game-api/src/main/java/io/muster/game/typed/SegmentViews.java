package io.muster.game.typed;

import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

import java.util.stream.Stream;

/**
 * The views of format 2, whose cost follows what each seat sees. All share one copy of the state, and a view is a list
 * of the segments that it shows.
 */
final class SegmentViews implements Views
{
    private final Sightlines sightlines;
    private final PublishedState published;

    /** The view of the spectators, and then those of the seats unless they share it. */
    private final SegmentView[] views;
    private final SegmentView next;
    private int tick;
    private int[] state;

    SegmentViews(final Sightlines sightlines, final int slots, final int seats)
    {
        this.sightlines = sightlines;
        published = new PublishedState(sightlines, slots);
        next = new SegmentView(published);
        views = Stream.generate(() -> new SegmentView(published))
            .limit(sightlines.dependsOnSeat() ? 1 + seats : 1).toArray(SegmentView[]::new);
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
        published.update(tick, state);
        sightlines.locate(state);
    }

    @Override
    public void update(final int seat, final int ack)
    {
        if (views.length == 1 ? seat == SPECTATOR : ack != ABSENT)
        {
            final SegmentView view = views[1 + seat];
            next.follow(view, tick, views.length == 1 ? 0 : ack);
            sightlines.hideFrom(seat, state, next);
            next.replace(view);
        }
    }

    @Override
    public void write(final RunWriter writer, final int[] captured)
    {
        published.write(writer, captured);
        for (final SegmentView view : views)
        {
            view.write(writer);
        }
    }

    @Override
    public void read(final RunReader reader, final int[] captured)
    {
        published.read(reader, captured);
        for (final SegmentView view : views)
        {
            view.read(reader);
        }
    }
}
