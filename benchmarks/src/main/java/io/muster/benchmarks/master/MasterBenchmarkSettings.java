package io.muster.benchmarks.master;

import java.util.Map;

/**
 * The settings of {@code muster bench master}.
 *
 * @param seconds          duration of each throughput measurement, after the warm-up.
 * @param warmUpSecondsMax time limit of the warm-up before each measurement.
 * @param window           maximum number of commands without a reply.
 * @param mtuBytes         size of a datagram.
 * @param ratePerSecond    commands per second while the round trip is measured.
 * @param replicaSettings  settings of all replicas that differ from the defaults.
 */
record MasterBenchmarkSettings(
    int seconds,
    int warmUpSecondsMax,
    int window,
    int mtuBytes,
    int ratePerSecond,
    Map<String, String> replicaSettings)
{
}
