package io.muster.benchmarks.play;

import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;

/** The packets of all players since the end of the warm-up, and their missing inputs since the start. */
final class PacketCounts
{
    /** From the due time of an input to the first output that shows the input. */
    final Histogram latencyNs = new Histogram(TimeUnit.HOURS.toNanos(2), 3);
    /** Only inputs that an output has shown. */
    long inputs;
    long outputs;
    long outputBytes;
    /** The states of the meadow whose figures were counted, and the sum of those figures. */
    long views;
    long figuresSeen;
    /** The players of which an output has shown an input, since the start. */
    int playersShown;
    /** Acknowledged by the game, but never shown. */
    long inputsLost;
    /** Still unacknowledged when the seat or the run ended, or not sent because too many were waiting. */
    long inputsLate;

    void endWarmUp()
    {
        latencyNs.reset();
        inputs = 0;
        outputs = 0;
        outputBytes = 0;
        views = 0;
        figuresSeen = 0;
    }
}
