package io.muster.failover.drill;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.load.ReportOption;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.dungeon.DungeonLoad;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.soak.SampleLoad;
import io.muster.failover.fault.soak.Soak;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The command {@code drill}. */
@Command(
    name = "drill",
    header = "Inject real faults into a cluster while players play, and check the result.",
    description = {
        "Each fault is injected into real processes, again and again. The verdict comes from the ledgers of the" +
            " players, the digests of the replicas and the logs of the nodes. If a fault has no effect, the run is" +
            " void."
    },
    exitCodeList = {
        "0:all verdicts are ok, or the fault is impossible on this machine and --all is given",
        "1:a verdict on safety or speed is not ok",
        "2:an invalid option",
        "3:the fault is impossible on this machine, or a file cannot be written"
    },
    footer = {
        "  ./muster drill --list                    all faults, and what each needs",
        "  ./muster drill --fault leader-kill       repeated for half a minute",
        "  ./muster drill --all --json drill.json   every fault; some require root",
        "  ./muster drill --soak --minutes 60 --seed 7 --json soak.json --report soak.html"
    })
public final class DrillCommand implements MusterCommand
{
    private static final int SECONDS_PER_MINUTE = 60;

    @Spec
    private CommandSpec spec;

    @Option(names = "--fault", paramLabel = "NAME", description = "one fault; may be repeated")
    private List<String> names = List.of();

    @Option(names = "--all", description = "every fault")
    private boolean isAll;

    @Option(names = "--list", description = "print all faults, and what each needs")
    private boolean isList;

    @Option(
        names = "--minutes",
        paramLabel = "M",
        defaultValue = "0.5",
        description = "how long each fault is repeated")
    @OptionRange(min = 0, max = 1_440, unit = "min")
    private double minutes;

    @Option(
        names = "--injections",
        paramLabel = "N",
        defaultValue = "1",
        description = "how often each fault is injected at least, even if that takes longer")
    @OptionRange(min = 1, max = 10_000)
    private int injections;

    @Option(
        names = "--players",
        paramLabel = "N",
        defaultValue = "24",
        description = "simulated players; a quarter as many more only send queries")
    @OptionRange(min = 4, max = 2_000)
    private int players;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting of the masters, such as master.fileSyncLevel=0; may be repeated")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--front", description = "with front nodes; only for faults that need no namespaces or mounts")
    private boolean hasFronts;

    @Option(names = "--masters", paramLabel = "N", defaultValue = "3",
        description = "masters of separate nodes: 3 or 5")
    private int masters;

    @Option(names = "--soak", description = "two or three faults and operations at once, again and again, while " +
        "players use all features; needs PostgreSQL, except with --servers 1")
    private boolean isSoak;

    @Option(names = "--dungeon", description = "--soak plays the dungeon game instead of the samples, with parties, " +
        "an auction house and encryption")
    private boolean isDungeon;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "1", description = "of the faults that --soak draws")
    private long seed;

    @Option(names = "--servers", paramLabel = "N", defaultValue = "0",
        description = "--soak runs on 1 or 3 processes of serve; 0: on separate nodes")
    private int servers;

    @Mixin
    private JsonFileOption json;

    @Mixin
    private ReportOption report;

    /** The cluster has processes of its own; this one only injects faults and observes. */
    @Override
    public Optional<List<String>> ownJvm()
    {
        return isList ? Optional.empty() : Optional.of(JvmCommandLine.quickStart(DrillSandbox.SHORT_PAUSES));
    }

    @Override
    public Integer call()
    {
        if (isList)
        {
            print(spec.commandLine().getOut());
            return 0;
        }
        report.check(json);
        final int seconds = (int)Math.ceil(SECONDS_PER_MINUTE * minutes);
        require(List.of(3, 5).contains(masters), "--masters is 3 or 5, not " + masters);
        require(List.of(0, 1, 3).contains(servers), "--servers is 0, 1 or 3, not " + servers);
        require(isSoak ? names.isEmpty() && !isAll : servers == 0, isSoak ?
            "--soak draws its own faults; omit --fault and --all" : "--servers needs --soak");
        require(isSoak || !isDungeon, "--dungeon needs --soak");
        require(servers == 0 || !hasFronts && masters == ProcessKind.MASTER.count(),
            "--servers runs no separate nodes; omit --front and --masters");
        final List<Fault> faults = !isSoak ? faults() :
            List.of(new Soak(isDungeon ? new DungeonLoad(players) : new SampleLoad(), servers, seed, seconds));
        final DrillSettings settings =
            new DrillSettings(faults, isAll, seconds, injections, players, masters, hasFronts, overrides);
        final DrillSandbox machine = new DrillSandbox();
        return machine.isNeeded(settings.faults()) ?
            machine.rerunInside(spec.root().commandLine().getParseResult().originalArgs()) :
            new Drill(settings, machine, json, report).run();
    }

    private void require(final boolean holds, final String message)
    {
        if (!holds)
        {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private static void print(final PrintWriter out)
    {
        final int nameWidth = width(Fault::name);
        final int needsWidth = width(DrillCommand::needs);
        final String format = "%-" + nameWidth + "s  %-" + needsWidth + "s  %s%n";
        out.printf(Locale.ROOT, format, "fault", "needs", "description");
        FaultCatalog.WITH_FAMILIES.forEach(
            (fault) -> out.printf(Locale.ROOT, format, fault.name(), needs(fault), fault.description()));
    }

    private static int width(final Function<Fault, String> column)
    {
        return FaultCatalog.WITH_FAMILIES.stream().map(column).mapToInt(String::length).max().orElseThrow();
    }

    private static String needs(final Fault fault)
    {
        return FaultRequirement.describe(fault.requirements());
    }

    private List<Fault> faults()
    {
        final Map<String, Fault> faults = new LinkedHashMap<>();
        if (isAll)
        {
            FaultCatalog.ALL.forEach((fault) -> faults.put(fault.name(), fault));
        }
        for (final String name : names)
        {
            faults.put(name, FaultCatalog.named(name).orElseThrow(() -> new ParameterException(spec.commandLine(),
                "unknown fault " + name + "; the faults are: " +
                FaultCatalog.WITH_FAMILIES.stream().map(Fault::name).collect(Collectors.joining(", ")))));
        }
        if (faults.isEmpty())
        {
            throw new ParameterException(
                spec.commandLine(), "no fault is selected: use --fault NAME or --all; --list prints all faults");
        }
        faults.values().stream().filter((fault) -> hasFronts && !fitsFronts(fault)).findFirst().ifPresent((fault) ->
        {
            throw new ParameterException(spec.commandLine(), fault.name() + " cannot run with --front");
        });
        return List.copyOf(faults.values());
    }

    /** Each node of the other faults has a network or a disk of its own. */
    private static boolean fitsFronts(final Fault fault)
    {
        return !fault.isOfServer() &&
            Collections.disjoint(fault.requirements(),
                Set.of(FaultRequirement.NAMESPACES, FaultRequirement.SPOOL_MOUNTS));
    }
}
