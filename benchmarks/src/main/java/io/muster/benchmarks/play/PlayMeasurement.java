package io.muster.benchmarks.play;

import java.util.List;
import java.util.Map;

/**
 * The result of one run on one server.
 *
 * @param seconds       the length of the measurement.
 * @param cores         processor time divided by elapsed time, for each process of the server.
 * @param windows       of the processes that carry the packets.
 * @param threads       of the same processes, the busiest first.
 * @param compilerCores the part of the server's time that its optimizing compilers took.
 */
record PlayMeasurement(
    double warmUpSeconds,
    double seconds,
    Map<ProcessHandle, Double> cores,
    List<CostRatio.Window> windows,
    List<ThreadUsage> threads,
    double compilerCores,
    double playerCores,
    PacketCounts counts)
{
    double coresOf(final List<ProcessHandle> processes)
    {
        return processes.stream().mapToDouble(cores::get).sum();
    }

    /** Returns the cores of the processes that carry the packets. */
    double countedCores()
    {
        return CostRatio.Window.sum(windows).processorNs() / 1e9 / seconds;
    }

    /** Counts the inputs that an output has shown, and the outputs that a player has received. */
    double packetsPerSecond()
    {
        return CostRatio.Window.sum(windows).packets() / seconds;
    }

    double usPerPacket(final double usedCores)
    {
        return usedCores * 1e6 / packetsPerSecond();
    }

    double latencyMs(final double percentile)
    {
        return counts.latencyNs.getValueAtPercentile(percentile) / 1e6;
    }
}
