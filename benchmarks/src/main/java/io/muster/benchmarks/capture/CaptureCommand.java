package io.muster.benchmarks.capture;

import io.muster.benchmarks.OpenResources;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.CodedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Optional;

/** {@code muster bench capture}: measures the cost of capture. */
@Command(
    name = "capture",
    header = "Measure session and game nodes with capture disabled and enabled.",
    description = {
        "Both nodes run in one process, next to three masters. Players send inputs over TCP on loopback, which a game" +
            " returns at the next of 100 ticks a second. Capture is disabled and enabled in alternating short rounds," +
            " and adjacent rounds are compared: first at full speed, then at a steady rate.",
        "Throughput varies from round to round by far more than capture costs. After 60 seconds of each the ratio is" +
            " accurate to 1 or 2 %%."
    },
    footer = "  ./muster bench capture --seconds 60 --json capture.json")
public final class CaptureCommand implements MusterCommand
{
    @Option(
        names = "--seconds",
        paramLabel = "S",
        defaultValue = "60",
        description = "time at full speed for each of capture off and on; a quarter of it at a steady rate")
    @OptionRange(min = 1, max = 600, unit = "s")
    private int seconds;

    @Option(names = "--players", paramLabel = "N", defaultValue = "1000", description = "number of players")
    @OptionRange(min = 1, max = 4_000)
    private int players;

    @Option(
        names = "--window", paramLabel = "N", defaultValue = "2", description = "a player's inputs without an echo")
    @OptionRange(min = 1, max = 256)
    private int window;

    @Option(
        names = "--rate", paramLabel = "N", defaultValue = "4000", description = "load while the latency is measured")
    @OptionRange(min = 100, max = 100_000, unit = "inputs/s")
    private int rate;

    @Mixin
    private JsonFileOption json;

    /** Uses the same garbage collector as nodes that the console starts. */
    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of("-XX:+UseSerialGC"));
    }

    @Override
    public Integer call()
    {
        final OpenResources resources = new OpenResources();
        Runtime.getRuntime().addShutdownHook(new Thread(resources::close, "close"));
        try
        {
            final CaptureReport report =
                new CaptureBenchmark(new CaptureOptions(seconds, players, window, rate)).run(resources);
            report.print(System.out);
            json.write(report.json());
            return report.isValid() ? 0 : 1;
        }
        catch (final CodedException refusal)
        {
            // After a signal the exception is expected, and not a failure.
            if (resources.isClosed())
            {
                return refusal.error().exitStatus();
            }
            throw refusal;
        }
    }
}
