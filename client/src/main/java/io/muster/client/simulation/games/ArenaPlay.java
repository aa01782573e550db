package io.muster.client.simulation.games;

import io.muster.client.simulation.load.InputPacer;
import io.muster.client.simulation.load.InputTimer;

import java.util.Random;

/**
 * A simulated player of the arena.
 *
 * @deprecated Use {@link ArenaStrategy}.
 */
@Deprecated
public final class ArenaPlay extends StrategyPlay implements Play
{
    public ArenaPlay(final Random random, final long moveNs)
    {
        super(new ArenaStrategy(random, new InputPacer(new InputTimer(null), random, moveNs, 0)));
    }
}
