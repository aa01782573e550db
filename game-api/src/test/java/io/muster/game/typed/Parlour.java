package io.muster.game.typed;

import io.muster.game.Player;

/** A game that deals a role once for each seat. Only the player "dealer" gets a new one. */
@Rules(name = "parlour", seatsMax = 2)
final class Parlour extends TypedGame<Parlour.Round>
{
    static final class Suspect
    {
        @Owner
        int seat;
        @SeenBy(SeenBy.Audience.OWNER)
        int role = 5;
    }

    static final class Round
    {
        @Max(2)
        final Entities<Suspect> suspects = new Entities<>();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        if (state.suspects.get(seat) == null || player.name().equals("dealer"))
        {
            state.suspects.put(seat, new Suspect()).seat = seat;
        }
        state.suspects.jump(seat);
    }
}
