package io.muster.benchmarks.connections;

import io.muster.benchmarks.OpenResources;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.machine.OpenFileLimit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code muster bench connections}: measures the memory and latency of many connections. */
@Command(
    name = "connections",
    header = "Measure the memory and latency of a session node with many players.",
    description = {
        "Players log in from many loopback addresses and stay connected. The memory of the session node for each of" +
            " them is measured. Then other players join games at a steady rate.",
        "Both ends of a connection need an open file, so ulimit -n must be above the number of connections."
    },
    footer = "  ./muster bench connections --connections 100000 --json connections.json")
public final class ConnectionsCommand implements MusterCommand
{
    private static final int CONNECTIONS_MAX = 100_000;

    @Option(
        names = "--connections",
        paramLabel = "N",
        description = "players that stay connected; by default 100,000, or as many as ulimit -n allows")
    @OptionRange(min = 1, max = CONNECTIONS_MAX)
    private Integer connections;

    @Option(names = "--joins", paramLabel = "N", defaultValue = "1000", description = "joining players per second")
    @OptionRange(min = 1, max = 10_000)
    private int joinsPerSecond;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "10", description = "duration of each measurement")
    @OptionRange(min = 1, max = 600, unit = "s")
    private int seconds;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting of all nodes, such as node.threads=compact; may be repeated")
    private Map<String, String> nodeSettings = Map.of();

    @Mixin
    private JsonFileOption json;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of("-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true"));
    }

    @Override
    public Integer call()
    {
        final OpenFileLimit limit = OpenFileLimit.ofThisProcess();
        final int others = JoiningPlayers.PLAYERS_MAX + JoiningPlayers.HOSTS;
        final int count = connections == null ?
            (int)Math.max(1, Math.min(CONNECTIONS_MAX, limit.connectionsMax() - others)) : connections;
        limit.require(count + others);

        final OpenResources resources = new OpenResources();
        Runtime.getRuntime().addShutdownHook(new Thread(resources::close, "close"));
        final ConnectionsResult result = new ConnectionsBenchmark(
            new ConnectionsOptions(count, joinsPerSecond, seconds, nodeSettings)).run(resources);
        result.print(System.out);
        json.write(result.json());
        return 0;
    }
}
