package games.square;

import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.Player;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;

/** A town that sends a party into its own {@link Crypt}, and counts the gold that players bring home. */
@Rules(name = "village", seatsMax = 8)
public final class Village extends TypedGame<Village.Bank>
{
    static final class Bank
    {
        int gold;
        int refusals;
    }

    record Level(int depth)
    {
    }

    record Hero(String name, int gold)
    {
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.gold += player.arrival() == Arrival.TRANSFERRED ? player.joinData(Hero.class).gold() : 0;
    }

    @Input
    void descend(final int seat, final int depth)
    {
        stage.transferParty(seat, Destination.create("crypt", GameParameters.of(new Level(depth))));
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return Player.joinDataOf(new Hero(stage.player(seat).name(), 0));
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        state.refusals += code.equals("SEAT_DECLINED") ? 1 : 0;
    }
}
