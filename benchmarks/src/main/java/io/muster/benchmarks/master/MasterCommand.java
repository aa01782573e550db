package io.muster.benchmarks.master;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code muster bench master}: measures the master against raw Aeron Cluster and Redis. */
@Command(
    name = "master",
    header = "Measure the master against raw Aeron Cluster and Redis.",
    description = {
        "All are measured on this machine, with one client thread. The master and raw Aeron Cluster have" +
            " three replica processes and the same settings. Redis, if it is installed, has one process.",
        "The master and Redis take turns, once the replicas have compiled their code. Raw Aeron Cluster follows when" +
            " its rate is steady: the mean of ten seconds differs by at most 5 %% from that of the ten seconds" +
            " before. With the defaults the command takes three to eight minutes."
    },
    footer = "  ./muster bench master --seconds 30 --json bench.json")
public final class MasterCommand implements MusterCommand
{
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "10", description = "duration of each measurement")
    @OptionRange(min = 1, max = 3_600, unit = "s")
    private int seconds;

    @Option(
        names = "--warm-up",
        paramLabel = "S",
        defaultValue = "90",
        description = "maximum time until the rate is steady, before each measurement")
    @OptionRange(min = 0, max = 600, unit = "s")
    private int warmUpSecondsMax;

    @Option(names = "--window", paramLabel = "N", defaultValue = "8192", description = "commands without a reply")
    @OptionRange(min = 1, max = 65_536)
    private int window;

    @Option(names = "--mtu", paramLabel = "BYTES", defaultValue = "8192", description = "size of a datagram")
    @OptionRange(min = 1_408, max = 65_504, unit = "bytes")
    private int mtuBytes;

    @Option(
        names = "--rate", paramLabel = "N", defaultValue = "10000", description = "load while the latency is measured")
    @OptionRange(min = 1, max = 1_000_000, unit = "commands/s")
    private int ratePerSecond;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting of all replicas, such as node.threads=compact; may be repeated")
    private Map<String, String> replicaSettings = Map.of();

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
        final MasterBenchmarkResult result = new MasterBenchmark(new MasterBenchmarkSettings(
            seconds, warmUpSecondsMax, window, mtuBytes, ratePerSecond, replicaSettings)).run();
        result.print(System.out);
        json.write(result.json());
        return 0;
    }
}
