package games.square;

import io.muster.game.Destination;
import io.muster.game.Player;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;

/** The dungeon of a party from the {@link Village}. Each player finds the depth times the players in gold. */
@Rules(name = "crypt", seatsMax = 4, playersMayCreate = false)
public final class Crypt extends TypedGame<Crypt.Vault>
{
    static final class Vault
    {
        int depth;
        int players;
    }

    @Override
    protected void start()
    {
        state.depth = stage.parameters().as(Village.Level.class).depth();
    }

    /** A level has room for as many players as it is deep. */
    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return seat < state.depth && player.joinData(Village.Hero.class).name().equals(player.name());
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.players++;
        stage.setTimer(0, 1);
    }

    @Override
    public void timer(final int timer)
    {
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            stage.transfer(seat, Destination.area("village"));
        }
        stage.end();
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return Player.joinDataOf(new Village.Hero(stage.player(seat).name(), state.depth * state.players));
    }
}
