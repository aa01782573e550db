package io.muster.failover.bench;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.failover.elections.MasterOverrides;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Optional;

/** The command {@code bench failover}. */
@Command(
    name = "failover",
    header = "Measure how long control and play pause when the leader is killed.",
    description = {
        "Runs raw Aeron Cluster with an echo service, and then a whole Muster cluster with players, with the same" +
            " timeouts. In each round the leader is killed (SIGKILL), and restarted once another member leads. Then" +
            " measures the master's throughput with witnessing and without."
    },
    footer = {
        "  ./muster bench failover --rounds 30 --json failover.json",
        "  ./muster bench failover --set master.leaderTimeout=300ms --load-minutes 10"
    })
public final class FailoverCommand implements MusterCommand
{
    @Option(names = "--rounds", paramLabel = "N", defaultValue = "30", description = "kills of the leader, of each")
    @OptionRange(min = 1, max = 1_000)
    private int rounds;

    @Option(
        names = "--seconds",
        paramLabel = "S",
        defaultValue = "8",
        description = "length of each throughput measurement, with witnessing and without; 0: no measurement")
    @OptionRange(min = 0, max = 600, unit = "s")
    private int seconds;

    @Option(
        names = "--load-minutes",
        paramLabel = "M",
        defaultValue = "0",
        description = "minutes of full load without a kill, in which elections are counted")
    @OptionRange(min = 0, max = 1_440, unit = "min")
    private int minutes;

    @Mixin
    private MasterOverrides overrides;

    @Mixin
    private JsonFileOption json;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        final FailoverReport report =
            new FailoverBenchmark(new FailoverSettings(rounds, seconds, minutes, overrides.settings())).run();
        report.print(System.out);
        json.write(report.json());
        return 0;
    }
}
