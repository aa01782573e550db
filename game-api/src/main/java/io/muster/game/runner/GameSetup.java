package io.muster.game.runner;

import io.muster.game.AttributeSchema;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Origin;

/**
 * The properties of an instance that are known before it starts.
 *
 * @param schema the attributes and tags of the type, created once for all of its instances.
 * @param seed   of the random numbers.
 */
public record GameSetup(
    GameType type, AttributeSchema schema, int seatsMax, long seed, GameParameters parameters, Origin origin)
{
    /** Creates the setup of a listed room without a code. */
    public GameSetup(
        final GameType type,
        final AttributeSchema schema,
        final int seatsMax,
        final long seed,
        final GameParameters parameters)
    {
        this(type, schema, seatsMax, seed, parameters, Origin.NONE);
    }

    /** Returns the number of {@link GameRunner places}: the seats, and then one for each spectator. */
    public int placesMax()
    {
        return seatsMax + type.spectatorsMax();
    }
}
