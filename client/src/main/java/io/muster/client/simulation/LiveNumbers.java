package io.muster.client.simulation;

/**
 * The progress of a {@link Crowd}.
 *
 * @deprecated Use {@link SimulationProgress}, which describes the components.
 */
@Deprecated
public record LiveNumbers(
    int playersAttached,
    int instances,
    long gamesFinished,
    long packetsPerSecond,
    long inputP50Us,
    long inputP99Us,
    long controlWaitMaxMs,
    long stallMaxMs)
{
    static LiveNumbers of(final SimulationProgress progress)
    {
        return new LiveNumbers(
            progress.playersAttached(),
            progress.instances(),
            progress.gamesFinished(),
            progress.packetsPerSecond(),
            progress.inputP50Us(),
            progress.inputP99Us(),
            progress.controlWaitMaxMs(),
            progress.stallMaxMs());
    }
}
