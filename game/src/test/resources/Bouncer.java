import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;

/** A game that releases a seat in an input, and looks at that seat in the same tick. */
@Rules(name = "bouncer", seatsMax = 2, spectatorsMax = 2)
final class Bouncer extends TypedGame<Bouncer.Door>
{
    static final class Door
    {
        int guestTicks;
    }

    record Bell() implements TypedEvent
    {
    }

    @Input
    void quit(final int seat)
    {
        stage.releaseSeat(seat);
    }

    @Override
    protected void update(final long tick)
    {
        state.guestTicks += stage.player(0) == null ? 0 : 1;
        broadcast(new Bell());
    }
}
