package io.muster.failover.simulation;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The command {@code simulate}. */
@Command(
    name = "simulate",
    header = "Simulate whole clusters with all kinds of faults, each from one seed.",
    description = {
        "Runs three replicas of the real master, and the real nodes, in one thread with a simulated log, network," +
            " clock, players, games and faults. Every message is compared with a simple model. A failure prints the" +
            " violated invariant, a shrunk history, and the command that repeats it."
    },
    footer = {
        "  ./muster simulate --minutes 3      new seeds",
        "  ./muster simulate --seed 42        one seed, with the same result every time",
        "  ./muster simulate --mutants        check that known defects are found"
    })
public final class SimulateCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Option(names = "--seed", paramLabel = "S", description = "run this seed; with --minutes, the first of many")
    private Long seed;

    @Option(
        names = "--steps",
        paramLabel = "N",
        defaultValue = "" + SimulateOptions.STEPS,
        description = "players' steps per seed; fewer by default with --match and --store")
    @OptionRange(min = 10, max = 1_000_000)
    private int steps;

    @Option(
        names = "--minutes",
        paramLabel = "M",
        description = "run new seeds for this time; default: 1, unless --seed is given")
    @OptionRange(min = 0.01, max = 10_000, unit = "min")
    private Double minutes;

    @Option(names = "--threads", paramLabel = "T", defaultValue = "2", description = "seeds or mutants run in parallel")
    @OptionRange(min = 1, max = 64)
    private int threads;

    @Option(
        names = "--only",
        paramLabel = "LIST",
        description = "run only the steps of the seed's plan with these numbers, such as 3,7,20-25")
    private String only;

    @Option(names = "--mutants", description = "insert defects into copies of the sources, and print what finds each")
    private boolean isMutants;

    @Option(names = "--match", description = "simulate mostly matchmaking; with --seed, --minutes or --mutants")
    private boolean isMatch;

    @Option(names = "--store", description = "simulate mostly games that save; with --seed, --minutes or --mutants")
    private boolean isStore;

    @Option(names = "--party", description = "simulate mostly parties; with --seed, --minutes or --mutants")
    private boolean isParty;

    @Option(names = "--areas", description = "simulate mostly transfers; with --seed, --minutes or --mutants")
    private boolean isAreas;

    @Option(names = "--travel", description = "simulate groups that travel between towns and dungeons")
    private boolean isTravel;

    @Option(names = "--versions", description = "simulate deployments and rollbacks")
    private boolean isVersions;

    @Option(names = "--services", description = "simulate calls, timers and trades of a service")
    private boolean isServices;

    @Option(names = "--datagrams", description = "simulate play in datagrams on a bad network")
    private boolean isDatagrams;

    @Option(names = "--operations", description = "simulate operators that keep draining and restarting nodes")
    private boolean isOperations;

    @Option(names = "--isolation", description = "simulate game nodes that reach only their players")
    private boolean isIsolation;

    @Option(names = "--loans", description = "simulate workers that borrow the sockets of busy players")
    private boolean isLoans;

    @Option(names = "--social", description = "simulate friends, guilds, chat and leaderboards")
    private boolean isSocial;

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
        if (only != null && (seed == null || minutes != null))
        {
            throw new ParameterException(spec.commandLine(), "--only needs --seed, and no --minutes");
        }
        final SimulationFocus focus = focus();
        if (isMutants)
        {
            return new MutantReport(System.out).run(json, focus.mutantPrefix(), threads);
        }
        final double length = minutes != null ? minutes : seed == null ? 1 : 0;
        final int stepsOfSeed = spec.commandLine().getParseResult().hasMatchedOption("--steps") ? steps : focus.steps();

        return new SimulationRunner(spec.commandLine().getOut(), json).run(
            new SimulateOptions(focus, seed, stepsOfSeed, length, threads, only == null ? null : numbers(only)));
    }

    private Set<Integer> numbers(final String list)
    {
        final Set<Integer> numbers = new TreeSet<>();
        for (final String part : list.split(","))
        {
            if (!part.matches("\\d{1,7}(-\\d{1,7})?"))
            {
                throw new ParameterException(
                    spec.commandLine(), "--only is a list such as 3,7,20-25, not " + list);
            }
            final String[] ends = part.split("-");
            for (int number = Integer.parseInt(ends[0]); number <= Integer.parseInt(ends[ends.length - 1]); number++)
            {
                numbers.add(number);
            }
        }
        return numbers;
    }

    private SimulationFocus focus()
    {
        final List<SimulationFocus> given = Stream.of(SimulationFocus.values()).filter(this::isGiven).toList();
        if (given.size() > 1)
        {
            throw new ParameterException(
                spec.commandLine(), "give only one of" + given.get(0).option() + " and" + given.get(1).option());
        }
        return given.isEmpty() ? SimulationFocus.ALL : given.get(0);
    }

    private boolean isGiven(final SimulationFocus focus)
    {
        return switch (focus)
        {
            case ALL -> false;
            case MATCH -> isMatch;
            case STORE -> isStore;
            case PARTY -> isParty;
            case SOCIAL -> isSocial;
            case AREAS -> isAreas;
            case TRAVEL -> isTravel;
            case VERSIONS -> isVersions;
            case SERVICES -> isServices;
            case DATAGRAMS -> isDatagrams;
            case OPERATIONS -> isOperations;
            case ISOLATION -> isIsolation;
            case LOANS -> isLoans;
        };
    }
}
