package games.market;

import io.muster.game.Player;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Rules;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.TypedGame;

/** A game that is saved at a stop. It has format 1 unless the project has the edition. */
@Rules(name = "inn", seatsMax = 4, ticksPerSecond = 5, usesStore = true)
public final class Inn extends TypedGame<Inn.Hall>
{
    static final class Guest
    {
        @Owner
        int seat;
        String name = "";
        @SeenBy(SeenBy.Audience.OWNER)
        int card;
    }

    static final class Hall
    {
        @Max(4)
        final Entities<Guest> guests = new Entities<>();
        int moves;
        int seated;
        int dice;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Guest guest = state.guests.put(seat, new Guest());
        guest.seat = seat;
        guest.name = player.name();
        guest.card = 1 + stage.random().nextInt(52);
    }

    @Input
    void move(final int seat)
    {
        state.moves++;
        state.dice = stage.random().nextInt(1_000_000);
        state.seated = 0;
        for (int i = 0; i < stage.seatsMax(); i++)
        {
            state.seated += stage.player(i) == null ? 0 : 1;
        }
        stage.grant(stage.player(seat), "coins", 1, "inn");
    }

    /** The entity of the removed player stays, since leave is not called. */
    @Input
    void expel(final int seat)
    {
        stage.releaseSeat(1, "Closing time");
    }
}
