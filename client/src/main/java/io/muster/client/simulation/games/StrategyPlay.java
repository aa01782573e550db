package io.muster.client.simulation.games;

import io.muster.client.Output;
import io.muster.client.Player;

/**
 * A strategy under the earlier names of its methods.
 *
 * @deprecated Use {@link GameStrategy}.
 */
@Deprecated
class StrategyPlay implements Play
{
    private final GameStrategy strategy;

    StrategyPlay(final GameStrategy strategy)
    {
        this.strategy = strategy;
    }

    @Override
    public String gameType()
    {
        return strategy.gameType();
    }

    @Override
    public int createsOneIn()
    {
        return strategy.createsOneIn();
    }

    @Override
    public boolean isTicking()
    {
        return strategy.isTicking();
    }

    @Override
    public void begin(final Player player, final long nowNs)
    {
        strategy.begin(player, nowNs);
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        strategy.onOutput(player, output, nowNs);
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        strategy.poll(player, nowNs);
    }

    @Override
    public boolean isLonely()
    {
        return strategy.isWaitingForPlayers();
    }

    @Override
    public boolean isOver()
    {
        return strategy.isOver();
    }

    @Override
    public String result()
    {
        return strategy.result();
    }

    @Override
    public void conclude(final long acked)
    {
        strategy.finish(acked);
    }

    @Override
    public long inputsLost()
    {
        return strategy.inputsLost();
    }

    @Override
    public long inputsDuplicated()
    {
        return strategy.inputsDuplicated();
    }
}
