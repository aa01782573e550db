package io.muster.benchmarks.play;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.OpenFileLimit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code muster bench play}: measures the cost of a packet, beside Colyseus and a bare server. */
@Command(
    name = "play",
    header = "Measure the processor time for a packet, beside Colyseus.",
    description = {
        "All servers run at the same time, each with the same load. npm installs Colyseus at the first run; where" +
            " that fails, Colyseus is skipped. MUSTER_JVM has further JVM flags for serve of this build."
    },
    footer = {
        "  ./muster bench play --servers endless,colyseus,bun --players 400 --json play.json",
        "  ./muster bench play --servers game,colyseus-game",
        "  ./muster bench play --servers endless --baseline ../other-checkout",
        "  ./muster bench play --lossy",
        "  ./muster bench play --servers typed,colyseus --entities 1000,10000"
    })
public final class PlayCommand implements MusterCommand
{
    @Option(names = "--players", paramLabel = "N", defaultValue = "512", description = "players, 16 in a room")
    @OptionRange(min = 1, max = 10_000)
    private int players;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "20", description = "duration of the measurement")
    @OptionRange(min = 1, max = 3_600, unit = "s")
    private int seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "20",
        description = "play before the measurement; without this option also while a server compiles, up to 120 s")
    @OptionRange(min = 1, max = 600, unit = "s")
    private int warmUpSeconds;

    @Option(
        names = "--servers",
        paramLabel = "NAME",
        split = ",",
        defaultValue = "endless,colyseus",
        description = "serve is one process, and endless the same with the work of colyseus, or of bun, which is " +
            "Colyseus on Bun. game, colyseus-game and bun-game run a game with views and TLS. muster has the nodes " +
            "of `muster up`; its variants are standby, encrypted, typed and front. floor and loop are bare " +
            "servers; checked, numbered, kept, captured, selected and handed each add a duty to loop")
    private List<PlayServer> servers;

    @Option(names = "--baseline", paramLabel = "DIRECTORY",
        description = "a built checkout or an unpacked archive, from which serve, endless and game run too")
    private Path baseline;

    @Option(
        names = "--entities",
        paramLabel = "N",
        split = ",",
        description = "measure instead a tick of one room with " + Herd.SEATS + " seats and so many entities, on " +
            "typed and colyseus (" + Herd.SEATS + " to " + Herd.MOBS_MAX + ")")
    private List<Integer> entities;

    @Option(names = "--standbys", description = "on front, each instance has a standby")
    private boolean hasStandbys;

    @Option(names = "--tls", description = "front, serve, endless, colyseus and bun encrypt")
    private boolean hasTls;

    @Option(names = "--datagrams", description = "the players of Muster play over UDP")
    private boolean hasDatagrams;

    @Option(names = "--lossy", description = "measure instead the latency of " + LossyBenchmark.PLAYERS +
        " players on a link that loses packets: on datagrams, on WebSocket and on Colyseus; needs root and python3")
    private boolean isLossy;

    @Option(names = "--browser", paramLabel = "FILE", description = "measure instead a packet of " +
        BrowserBenchmark.PLAYERS + " players in this Chromium: on WebTransport, and on WebSocket")
    private Path browser;

    @Option(names = "--capacity",
        description = "also find the most players with a p99 of at most 80 ms, for one server at a time")
    private boolean isCapacity;

    @Option(names = "--node", paramLabel = "FILE", defaultValue = "node", description = "Node.js, 22 or later")
    private Path node;

    @Option(
        names = "--cache",
        paramLabel = "DIRECTORY",
        defaultValue = "${sys:user.home}/.cache/muster",
        description = "receives Colyseus and Bun (default: ~/.cache/muster)")
    private Path cache;

    @Mixin
    private JsonFileOption json;

    @Spec
    private CommandSpec spec;

    /** The players share the processors with the server, so they need the optimizing compiler too. */
    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of("-XX:+UseSerialGC"));
    }

    @Override
    public Integer call()
    {
        final ColyseusServer colyseus = new ColyseusServer(node, cache);
        if (entities != null)
        {
            json.write(new EntitiesBenchmark(warmUpSeconds, seconds).run(serversForEntities(), entities, colyseus));
            return 0;
        }
        OpenFileLimit.ofThisProcess().require(players);
        final boolean isUntilCompiled = !spec.commandLine().getParseResult().hasMatchedOption("--warm-up");
        final PlayOptions options = new PlayOptions(
            warmUpSeconds, isUntilCompiled, seconds, hasStandbys, hasTls, hasDatagrams, baselineOrNull());
        if (browser != null)
        {
            requireOwnServers("--browser");
            require(!isLossy, "--browser has no lossy link; omit --lossy");
            json.write(new BrowserBenchmark(playersOr(BrowserBenchmark.PLAYERS), options, browser).run());
            return 0;
        }
        if (isLossy)
        {
            return runLossy(colyseus, options);
        }
        final List<PlayServer> running = serversWithVariants();
        final PlayReport report = new PlayBenchmark(players, options).run(running, colyseus);
        for (final PlayServer server : isCapacity ? running : List.<PlayServer>of())
        {
            report.addCapacity(server, CapacitySearch.find(
                2 * players, (count) -> carries(new PlayBenchmark(count, options), server, colyseus)));
        }
        report.print(System.out);
        json.write(report.json());
        return 0;
    }

    private MusterBuild baselineOrNull()
    {
        try
        {
            return baseline == null ? null : MusterBuild.in(baseline);
        }
        catch (final IOException ex)
        {
            throw new ParameterException(
                spec.commandLine(), baseline + " is neither a built checkout nor an unpacked archive", ex);
        }
    }

    /** Returns the servers that run. Each baseline follows its server, and TLS replaces the plain Colyseus. */
    private List<PlayServer> serversWithVariants()
    {
        final Set<PlayServer> running = new LinkedHashSet<>();
        for (final PlayServer server : servers)
        {
            require(hasTls || !server.isVariant(PlayServer.TLS), server + " needs --tls");
            require(baseline != null || !server.isVariant(PlayServer.BASELINE), server + " needs --baseline");
            running.add(server.variant(PlayServer.TLS).filter((_) -> hasTls).orElse(server));
            server.variant(PlayServer.BASELINE).filter((_) -> baseline != null).ifPresent(running::add);
        }
        require(!running.contains(PlayServer.GAME) || !running.contains(PlayServer.MUSTER),
            "game and muster cannot run together, because both have the key gameUsPerPacket");
        require(baseline == null || running.stream().anyMatch((server) -> server.isVariant(PlayServer.BASELINE)),
            "--baseline needs a server of one process, such as endless");
        return List.copyOf(running);
    }

    private int runLossy(final ColyseusServer colyseus, final PlayOptions options)
    {
        requireOwnServers("--lossy");
        if (!LossyBenchmark.isInside())
        {
            return LossyBenchmark.rerunInside(colyseus, spec.root().commandLine().getParseResult().originalArgs());
        }
        json.write(new LossyBenchmark(playersOr(LossyBenchmark.PLAYERS), options).run(colyseus));
        return 0;
    }

    private void requireOwnServers(final String option)
    {
        final ParseResult given = spec.commandLine().getParseResult();
        List.of("--servers", "--standbys", "--tls", "--datagrams", "--capacity", "--baseline")
            .forEach((name) -> require(!given.hasMatchedOption(name), option + " has its own servers; omit " + name));
    }

    private int playersOr(final int usual)
    {
        return spec.commandLine().getParseResult().hasMatchedOption("--players") ? players : usual;
    }

    /** A server that loses players under its load has not carried them. */
    private static boolean carries(
        final PlayBenchmark benchmark, final PlayServer server, final ColyseusServer colyseus)
    {
        try
        {
            final PlayReport report = benchmark.run(List.of(server), colyseus);
            report.print(System.out);
            return report.isWithin(server, CapacitySearch.P99_MS_MAX);
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.LOAD_ENDED)
            {
                throw ex;
            }
            System.out.println(ex.getMessage());
            return false;
        }
    }

    /** @throws ParameterException if the options do not fit {@code --entities}. */
    private List<PlayServer> serversForEntities()
    {
        final ParseResult given = spec.commandLine().getParseResult();
        final List<PlayServer> possible = List.of(PlayServer.TYPED, PlayServer.COLYSEUS);
        final List<PlayServer> chosen = given.hasMatchedOption("--servers") ? servers : possible;
        require(possible.containsAll(chosen), "--entities runs only on the servers typed and colyseus");
        require(!given.hasMatchedOption("--players"), "--entities has " + Herd.SEATS + " players; omit --players");
        require(baseline == null, "--entities runs only this build; omit --baseline");
        entities.forEach((count) -> require(count >= Herd.SEATS && count <= Herd.MOBS_MAX,
            "--entities is from " + Herd.SEATS + " to " + Herd.MOBS_MAX + ", not " + count));
        return chosen;
    }

    private void require(final boolean holds, final String message)
    {
        if (!holds)
        {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
