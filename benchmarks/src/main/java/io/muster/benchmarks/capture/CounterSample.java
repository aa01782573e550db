package io.muster.benchmarks.capture;

/**
 * The values of all counters at one time.
 *
 * @param packets        inputs received and outputs sent by the session node.
 * @param allocatedBytes per thread of the {@link ThreadMeter}.
 * @param cpuNs          per thread of the {@link ThreadMeter}.
 * @param messages       captured by both nodes.
 * @param batches        written by both nodes.
 * @param capturedBytes  written by both nodes.
 */
record CounterSample(
    long atNs, long packets, long[] allocatedBytes, long[] cpuNs, long messages, long batches, long capturedBytes)
{
    static CounterSample of(final BenchmarkNodes nodes, final ThreadMeter threads)
    {
        return new CounterSample(
            System.nanoTime(),
            nodes.ofSession("inputs_total") + nodes.ofSession("outputs_total") -
                nodes.ofSession("outputs_dropped_total"),
            threads.allocatedBytes(),
            threads.cpuNs(),
            nodes.ofBoth("capture_messages_total"),
            nodes.ofBoth("capture_batches_total"),
            nodes.ofBoth("capture_bytes_total"));
    }
}
