package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.EngineKind;
import io.muster.benchmarks.directory.report.DirectoryReport;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code muster bench directory}: compares the directory engine with other in-memory engines. */
@Command(
    name = "directory",
    header = "Measure the directory engine against hash maps and Redis.",
    description = {
        "The engines run in sequence, each in its own process, with the same users and the same queries. Their" +
            " results must be equal."
    },
    footer = {
        "  ./muster bench directory --users 1,000,000 --json directory.json",
        "  ./muster bench directory --users 100000 --engines muster,redis"
    })
public final class DirectoryCommand implements MusterCommand
{
    private static final int TEN_MILLION_FROM_USERS = 1_000_000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--users", paramLabel = "N", defaultValue = "1000000", description = "number of users")
    @OptionRange(min = 1_000, max = 10_000_000)
    private int users;

    @Option(
        names = "--engines",
        paramLabel = "NAME",
        split = ",",
        description = "muster, hashMaps, redis (default: all)")
    private List<String> engines = List.of();

    @Option(
        names = "--no-10m",
        description = "omit the measurements of muster with ten million users, as with less than a million users")
    private boolean isSmall;

    @Option(
        names = "--plot",
        paramLabel = "FILE",
        description = "write a plot of muster's cost per operation by number of users, as SVG" +
            " (default, with ten million users: benchmarks/results/directory.svg)")
    private Path plot;

    @Option(
        names = "--leaderboard",
        description = "measure a leaderboard with an entry for each user instead, against a sorted set of Redis")
    private boolean isLeaderboard;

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
        if (isLeaderboard)
        {
            json.write(new LeaderboardBenchmark(users).run(System.out));
            return 0;
        }

        final Set<EngineKind> kinds = kinds();
        final boolean isTenMillion =
            !isSmall && users >= TEN_MILLION_FROM_USERS && kinds.contains(EngineKind.MUSTER);
        final Path plotFile = plot == null && isTenMillion ? defaultPlot() : plot;
        JsonFileOption.requireWritable(plotFile);
        try
        {
            final DirectoryReport report =
                new DirectoryBenchmark(new DirectorySettings(users, kinds, isTenMillion, plotFile)).run();
            report.print(System.out);
            json.write(report.json());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return 0;
    }

    private Set<EngineKind> kinds()
    {
        final Set<EngineKind> kinds = engines.isEmpty() ?
            EnumSet.allOf(EngineKind.class) : EnumSet.noneOf(EngineKind.class);
        try
        {
            engines.forEach((key) -> kinds.add(EngineKind.of(key)));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), "--engines: " + ex.getMessage());
        }
        return kinds;
    }

    /** Returns the file in the project, or null if the project directory is unknown. */
    private static Path defaultPlot()
    {
        final String root = System.getProperty("muster.root");
        return root == null ? null : Path.of(root, "benchmarks", "results", "directory.svg");
    }
}
