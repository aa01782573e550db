package io.muster.benchmarks.play;

import org.HdrHistogram.Histogram;

import java.util.List;
import java.util.Map;

/**
 * The result of one run on one server.
 *
 * @param cores            processor time divided by elapsed time, for the servers and for this process.
 * @param packetsPerSecond inputs that an output has shown, and outputs that a player has received.
 * @param compilerCores    the part of the servers' time that their optimizing compilers took.
 */
record PlayMeasurement(
    Map<ProcessHandle, Double> cores,
    double packetsPerSecond,
    double bytesPerOutput,
    Histogram latencyNs,
    long inputsLost,
    long inputsLate,
    double warmUpSeconds,
    double compilerCores)
{
    double coresOf(final List<ProcessHandle> processes)
    {
        return processes.stream().mapToDouble(cores::get).sum();
    }

    double usPerPacket(final double usedCores)
    {
        return usedCores * 1e6 / packetsPerSecond;
    }

    double latencyMs(final double percentile)
    {
        return latencyNs.getValueAtPercentile(percentile) / 1e6;
    }
}
