package io.muster.game.samples;

import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;

/** The moves and the rounds of the {@link Arena} as a typed game. */
@Rules(name = "typed-arena", seatsMax = 16, spectatorsMax = 8)
public final class TypedArena extends TypedGame<TypedArena.Round>
{
    static final class Avatar
    {
        int moves;
        int x;
        int y;
    }

    static final class Round
    {
        int ticksLeft = Arena.ROUND_TICKS;
        @Max(16)
        final Entities<Avatar> avatars = new Entities<>();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.avatars.put(seat, new Avatar());
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.avatars.remove(seat);
    }

    @Input
    void move(final int seat, @Range(min = -1, max = 1) final int dx, @Range(min = -1, max = 1) final int dy)
    {
        final Avatar avatar = state.avatars.get(seat);
        avatar.moves++;
        avatar.x += dx;
        avatar.y += dy;
    }

    @Override
    protected void update(final long tick)
    {
        if (state.avatars.size() > 0 && --state.ticksLeft == 0)
        {
            stage.end();
        }
    }
}
