package io.muster.benchmarks.play;

import io.muster.operations.progress.ProgressLine;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * One warm-up and one measurement for several servers at the same time. The speed of a machine varies between runs. It
 * varies alike for servers that run together, so their ratios are far steadier than their costs.
 */
final class JointRun
{
    private static final int WINDOW_S = 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WARM_UP_NS_MAX = TimeUnit.SECONDS.toNanos(120);
    private static final double COMPILER_CORES_MAX = 0.02;

    private final List<ServerMeter> meters;
    private final ProgressLine progress;

    JointRun(final List<ServerMeter> meters, final ProgressLine progress)
    {
        this.meters = meters;
        this.progress = progress;
    }

    static int windowsOf(final int seconds)
    {
        return Math.max(2, Math.round(seconds / (float)WINDOW_S));
    }

    /**
     * Returns a result for each meter, after the players have stopped.
     *
     * @param afterMeasurement runs while the players still play.
     */
    List<PlayMeasurement> run(final PlayOptions options, final Runnable afterMeasurement)
    {
        try
        {
            final double warmUpSeconds = warmUp(options);
            final List<PlayMeasurement> results = measure(options.seconds(), warmUpSeconds);
            afterMeasurement.run();
            meters.forEach((meter) -> meter.load.drain());
            meters.forEach((meter) -> meter.load.awaitEnd());
            return results;
        }
        finally
        {
            meters.forEach((meter) -> meter.load.abort());
        }
    }

    /** Returns the length of the warm-up in seconds. */
    private double warmUp(final PlayOptions options)
    {
        final long startNs = System.nanoTime();
        final long warmUpNs = options.warmUpSeconds() * SECOND_NS;
        final long rampNs = Math.min(ROUND_NS, warmUpNs / 2);
        meters.forEach((meter) -> meter.load.start(rampNs));
        pass("opening rooms", rampNs);
        while (!meters.stream().allMatch((meter) -> meter.load.hasOpenedRooms()))
        {
            pass("waiting for the last rooms", SECOND_NS);
        }
        pass("warming up", warmUpNs - rampNs);
        // Whole rounds are added, so that the code for their ends runs too.
        final long[] compiledNs = new long[meters.size()];
        while (options.isUntilCompiled() && System.nanoTime() - startNs < WARM_UP_NS_MAX &&
            IntStream.range(0, meters.size())
                .anyMatch((i) -> meters.get(i).compilerNs() - compiledNs[i] > COMPILER_CORES_MAX * ROUND_NS))
        {
            Arrays.setAll(compiledNs, (i) -> meters.get(i).compilerNs());
            pass("warming up while a server's compiler is busy", ROUND_NS);
        }
        return (System.nanoTime() - startNs) / 1e9;
    }

    private List<PlayMeasurement> measure(final int seconds, final double warmUpSeconds)
    {
        final int windows = windowsOf(seconds);
        List<PlayMeasurement> results = List.of();
        meters.forEach(ServerMeter::begin);
        for (int window = 1; window <= windows; window++)
        {
            pass("measuring window " + window + " of " + windows, seconds * SECOND_NS / windows);
            results = meters.stream().map((meter) -> meter.endWindow(warmUpSeconds)).toList();
        }
        return results;
    }

    private void pass(final String step, final long durationNs)
    {
        final long beginNs = System.nanoTime();
        for (long passedNs = 0; passedNs < durationNs; passedNs = System.nanoTime() - beginNs)
        {
            progress.update(step + ", seconds", passedNs / SECOND_NS, Math.ceilDiv(durationNs, SECOND_NS));
            LockSupport.parkNanos(Math.min(SECOND_NS, durationNs - passedNs));
            meters.forEach((meter) -> meter.load.throwIfFailed());
        }
    }
}
