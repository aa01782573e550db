package io.muster.benchmarks.capture;

import io.muster.benchmarks.OpenResources;
import io.muster.console.command.WarmUp;
import io.muster.operations.progress.ProgressLine;

import java.util.concurrent.TimeUnit;

/** Measures a session node and a game node with capture disabled and enabled. */
final class CaptureBenchmark
{
    /** The writers' code runs only 100 times a second, so it is compiled late: two means of 20 seconds are compared. */
    private static final int SAMPLES_COMPARED = 20;
    private static final int WARM_UP_SECONDS_MAX = 120;

    private final ProgressLine progress = new ProgressLine();
    private final CaptureOptions options;

    CaptureBenchmark(final CaptureOptions options)
    {
        this.options = options;
    }

    /** Runs the measurement, and closes all resources. */
    CaptureReport run(final OpenResources resources)
    {
        progress.begin("starting three masters, a session node and a game node ...");
        final BenchmarkNodes nodes = new BenchmarkNodes(resources);
        final CaptureReport report;
        try (EchoPlayers players = new EchoPlayers(options.players(), options.window(), nodes.tcpPort()))
        {
            final RoundRunner runner = new RoundRunner(nodes, players, progress);
            report = new CaptureReport(options, runner.threads().names());
            runner.awaitSeated();
            players.flood();
            final long floodNs = TimeUnit.SECONDS.toNanos(options.seconds());
            final WarmUp warmUp =
                new WarmUp(SAMPLES_COMPARED, Math.min(WARM_UP_SECONDS_MAX, 2 * options.seconds()));
            warmUp.run(() -> runner.warmUp("full speed"));
            report.isSteady = warmUp.isSteady();
            runner.measure("full speed", floodNs, report.floodOff, report.floodOn);
            players.pace(options.rate());
            runner.warmUp("steady rate"); // Drains the packets of the previous load.
            runner.measure("steady rate", floodNs / 4, report.pacedOff, report.pacedOn);
            report.dropped = nodes.ofBoth("capture_dropped_total");
            report.disturbance = players.disturbance();
        }
        progress.begin("closing the nodes");
        resources.close();
        progress.clear();
        return report;
    }
}
