package io.muster.bots.phase;

/**
 * Round trips of inputs until their acknowledgement.
 *
 * @param inputs number of acknowledged inputs.
 * @param p50Us  median, in microseconds.
 * @param p99Us  99th percentile, in microseconds.
 */
public record InputLatency(long inputs, long p50Us, long p99Us)
{
    /** The value for a run that was not measured. */
    public static final InputLatency NONE = new InputLatency(0, 0, 0);
}
