package io.muster.game.runner;

import io.muster.game.GameType;
import io.muster.game.GameParameters;
import io.muster.game.AttributeSchema;

/**
 * The properties of an instance that are known before it starts.
 *
 * @param schema the attributes and tags of the type, created once for all of its instances.
 * @param seed   of the random numbers.
 */
public record GameSetup(GameType type, AttributeSchema schema, int seatsMax, long seed, GameParameters parameters)
{
}
