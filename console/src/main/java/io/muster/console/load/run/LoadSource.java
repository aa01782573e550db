package io.muster.console.load.run;

import io.muster.bots.PlayerSimulationResult;

import java.util.UUID;

/**
 * The result of one process of simulated players.
 *
 * @param id      random, so that no process is added twice.
 * @param load    a description of the load.
 * @param verdict {@code ok}, or sentences about all failures.
 */
public record LoadSource(
    String id, String load, String verdict, long players, long acknowledged, long inputs, long lost, long duplicated)
{
    /** Returns the result of this process. */
    public static LoadSource of(final String load, final String verdict, final PlayerSimulationResult result)
    {
        return new LoadSource(
            UUID.randomUUID().toString(), load, verdict, result.players(), result.commandsAcknowledged(),
            result.inputsSent(), result.lost(), result.duplicated());
    }
}
