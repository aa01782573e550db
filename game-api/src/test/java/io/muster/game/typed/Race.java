package io.muster.game.typed;

import io.muster.game.LeaveReason;
import io.muster.game.Player;

/** A game without views: 16 runners on a plane, as in the arena. */
@Rules(name = "race", seatsMax = 16, playersMayCreate = false)
public final class Race extends TypedGame<Race.Track>
{
    static final class Runner
    {
        int moves;
        int x;
        int y;
    }

    static final class Track
    {
        int spread;
        @Max(16)
        final Entities<Runner> runners = new Entities<>();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.runners.put(seat, new Runner());
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.runners.remove(seat);
    }

    @Input
    void move(final int seat, @Range(min = -1, max = 1) final int dx, @Range(min = -1, max = 1) final int dy)
    {
        final Runner runner = state.runners.get(seat);
        runner.moves++;
        runner.x += dx;
        runner.y += dy;
    }

    @Override
    protected void update(final long tick)
    {
        for (final Runner one : state.runners)
        {
            for (final Runner other : state.runners)
            {
                state.spread = Math.max(state.spread, one.x - other.x);
            }
        }
    }
}
