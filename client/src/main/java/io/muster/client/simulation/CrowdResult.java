package io.muster.client.simulation;

/**
 * The result of a {@link Crowd}.
 *
 * @deprecated Use {@link PlayerSimulationResult}, which describes the components.
 */
@Deprecated
public record CrowdResult(
    int players,
    long gamesFinished,
    long gamesDisputed,
    long commandsAcknowledged,
    long commandsAcknowledgedLost,
    long eventsDuplicated,
    long inputsSent,
    long inputsLost,
    long inputsDuplicated,
    long controlGapMs,
    long playGapMs,
    long inputP50Us,
    long inputP99Us,
    String verdict)
{
    public static final String OK = PlayerSimulationResult.OK;

    static CrowdResult of(final PlayerSimulationResult result)
    {
        return new CrowdResult(
            result.players(),
            result.gamesFinished(),
            result.gamesDisputed(),
            result.commandsAcknowledged(),
            result.commandsAcknowledgedLost(),
            result.eventsDuplicated(),
            result.inputsSent(),
            result.inputsLost(),
            result.inputsDuplicated(),
            result.controlGapMs(),
            result.playGapMs(),
            result.inputP50Us(),
            result.inputP99Us(),
            result.verdict());
    }

    public boolean passed()
    {
        return OK.equals(verdict);
    }
}
