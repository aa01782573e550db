package games.square;

import io.muster.game.Destination;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The town of the scenarios of the SDKs. Its players may wait for a match or a room. */
@Rules(name = "square", seatsMax = 4)
public final class Square extends TypedGame<Square.Place>
{
    static final class Place
    {
        int departures;
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        state.departures++;
        return new UnsafeBuffer(new byte[0]);
    }
}
