package io.muster.console.report;

import io.muster.bots.SimulationProgress;

import java.util.Locale;

/** Formats the numbers of simulated players for a progress line. */
public final class StatusLine
{
    private static final double US_PER_MS = 1_000.0;

    private StatusLine()
    {
    }

    /** Returns a line with the players' activity in the last second. */
    public static String of(final SimulationProgress live)
    {
        return String.format(Locale.ROOT,
            "%4d players  %3d instances  %5d games finished  %,7d packets/s  p50 %5.1f ms  p99 %6.1f ms",
            live.playersAttached(),
            live.instances(),
            live.gamesFinished(),
            live.packetsPerSecond(),
            live.inputP50Us() / US_PER_MS,
            live.inputP99Us() / US_PER_MS);
    }
}
