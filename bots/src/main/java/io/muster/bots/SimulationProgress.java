package io.muster.bots;

/**
 * The progress of a run, for a status line once a second.
 *
 * @param playersAttached  players that are logged in and connected.
 * @param instances        running instances.
 * @param gamesFinished    since the start.
 * @param packetsPerSecond frames sent and received since the last call.
 * @param inputP50Us       round trip of inputs since the last call, median; 0 without inputs.
 * @param inputP99Us       the same, 99th percentile.
 * @param controlWaitMaxMs longest wait for a control reply since the start.
 * @param stallMaxMs       longest time between two polls since the start, which the players' own thread adds.
 */
public record SimulationProgress(
    int playersAttached,
    int instances,
    long gamesFinished,
    long packetsPerSecond,
    long inputP50Us,
    long inputP99Us,
    long controlWaitMaxMs,
    long stallMaxMs)
{
}
