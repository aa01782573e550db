package io.muster.client.simulation;

/**
 * The earlier name of the simulated players.
 *
 * @deprecated Use {@link PlayerSimulation}.
 */
@Deprecated
public final class Crowd implements AutoCloseable
{
    public static final int PLAYERS_MAX = PlayerSimulation.PLAYERS_MAX;

    private final PlayerSimulation simulation;

    public Crowd(final CrowdSettings settings)
    {
        simulation = new PlayerSimulation(settings.convert());
    }

    public int poll(final long nowNs)
    {
        return simulation.poll(nowNs);
    }

    public void killed(final long nowNs)
    {
        simulation.onProcessKilled(nowNs);
    }

    public long[] controlGapsMs()
    {
        return simulation.controlGapsMs();
    }

    public void stopPlaying()
    {
        simulation.stopPlaying();
    }

    public boolean isDone()
    {
        return simulation.isDone();
    }

    public LiveNumbers live(final long nowNs)
    {
        return LiveNumbers.of(simulation.progress(nowNs));
    }

    public CrowdResult result()
    {
        return CrowdResult.of(simulation.result());
    }

    @Override
    public void close()
    {
        simulation.close();
    }
}
