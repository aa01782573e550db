package io.muster.failover.bench;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.failover.bench.cluster.MusterCluster;
import io.muster.failover.bench.cluster.RawAeronCluster;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The command {@code bench handover}. */
@Command(
    name = "handover",
    header = "Measure how long control and play pause when an operator changes the leader.",
    description = {
        "Runs raw Aeron Cluster with an echo service, and then a whole Muster cluster with players, with the same" +
            " timeouts. In each round another master is promoted under load. No process is stopped."
    },
    footer = "  ./muster bench handover --rounds 50 --json handover.json")
public final class HandoverCommand implements MusterCommand
{
    @Option(names = "--rounds", paramLabel = "N", defaultValue = "50", description = "changes of the leader, of each")
    @OptionRange(min = 1, max = 1_000)
    private int rounds;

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
        final ProgressLine progress = new ProgressLine();
        final HandoverRounds raw;
        progress.begin("raw Aeron Cluster: starting three members ...");
        try (RawAeronCluster cluster = new RawAeronCluster(Map.of()))
        {
            raw = new HandoverRounds(cluster, progress);
            raw.run(rounds);
        }
        final HandoverRounds muster;
        final int lost;
        progress.begin("Muster: starting seven nodes ...");
        try (MusterCluster cluster = new MusterCluster(Map.of()))
        {
            muster = new HandoverRounds(cluster, progress);
            muster.run(rounds);
            lost = cluster.endLoad();
        }
        progress.clear();
        final HandoverReport report = new HandoverReport(raw, muster, lost);
        report.print(System.out);
        json.write(report.json());
        return 0;
    }
}
