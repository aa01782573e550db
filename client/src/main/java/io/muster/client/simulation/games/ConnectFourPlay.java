package io.muster.client.simulation.games;

import java.util.Random;

/**
 * A simulated player of Connect Four.
 *
 * @deprecated Use {@link ConnectFourStrategy}.
 */
@Deprecated
public final class ConnectFourPlay extends StrategyPlay implements Play
{
    public ConnectFourPlay(final Random random, final long thinkMinNs, final long thinkMaxNs)
    {
        super(new ConnectFourStrategy(random, thinkMinNs, thinkMaxNs));
    }
}
