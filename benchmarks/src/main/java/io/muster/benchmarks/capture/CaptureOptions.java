package io.muster.benchmarks.capture;

/**
 * The settings of {@code muster bench capture}.
 *
 * @param seconds duration of the throughput measurement with capture off, and again with capture on.
 * @param players number of players.
 * @param window  maximum number of a player's inputs without an echo.
 * @param rate    inputs per second of all players together, while the latency is measured.
 */
record CaptureOptions(int seconds, int players, int window, int rate)
{
}
