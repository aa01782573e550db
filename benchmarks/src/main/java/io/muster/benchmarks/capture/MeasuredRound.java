package io.muster.benchmarks.capture;

import java.util.concurrent.TimeUnit;

/**
 * The measurements of one round.
 *
 * @param p50Us median time from an input to its echo; 0 at full speed.
 */
record MeasuredRound(CounterSample before, CounterSample after, double p50Us, double p99Us)
{
    double seconds()
    {
        return (after.atNs() - before.atNs()) / (double)TimeUnit.SECONDS.toNanos(1);
    }

    long packets()
    {
        return after.packets() - before.packets();
    }

    double packetsPerSecond()
    {
        return packets() / seconds();
    }

    long messages()
    {
        return after.messages() - before.messages();
    }

    long batches()
    {
        return after.batches() - before.batches();
    }

    long capturedBytes()
    {
        return after.capturedBytes() - before.capturedBytes();
    }

    long allocatedBytes(final int thread)
    {
        return after.allocatedBytes()[thread] - before.allocatedBytes()[thread];
    }

    long cpuNs(final int thread)
    {
        return after.cpuNs()[thread] - before.cpuNs()[thread];
    }
}
