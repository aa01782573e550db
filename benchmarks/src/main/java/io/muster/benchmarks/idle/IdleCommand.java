package io.muster.benchmarks.idle;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;

/** {@code muster bench idle}: measures the cost of a cluster without players. */
@Command(
    name = "idle",
    header = "Measure the processor time of a cluster without players.",
    description = {
        "Starts the nodes of `muster up` with capture, and prints the processor time of each process" +
            " and of its busiest threads. Then one player sends a query every 50 ms, which shows how fast the idle" +
            " cluster replies."
    },
    footer = {
        "  ./muster bench idle --seconds 60 --json idle.json",
        "  ./muster bench idle --serve           also shows the time of the start, and the memory",
        "  ./muster bench idle --set node.threads=spread"
    })
public final class IdleCommand implements MusterCommand
{
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "20", description = "duration of the measurement")
    @OptionRange(min = 1, max = 3_600, unit = "s")
    private int seconds;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting for all nodes, such as node.threads=spread; may be repeated")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--serve", description = "measure one process of `muster serve` instead")
    private boolean isServer;

    @Mixin
    private JsonFileOption json;

    @Override
    public Integer call()
    {
        final IdleBenchmark benchmark = new IdleBenchmark(seconds, settings);
        final IdleReport report = isServer ? benchmark.runServer() : benchmark.run();
        report.print(System.out);
        json.write(report.json());
        return 0;
    }
}
