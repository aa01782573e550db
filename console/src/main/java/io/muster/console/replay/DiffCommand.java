package io.muster.console.replay;

import io.muster.master.recording.ReplicaFiles;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.ErrorCode;
import io.muster.replay.build.BuildDiff;
import io.muster.replay.log.LogComparison;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.verify.ReplicaComparison;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command {@code replay diff}. */
@Command(
    name = "diff",
    header = "Compare two replicas, two positions, or two builds.",
    description = {
        "A and B are directories of replicas, each with an optional @POSITION. Without positions, both logs are" +
            " compared entry by entry; the output is the first entry that differs, and the records that differ at" +
            " the last position up to which both logs are equal."
    },
    footer = {
        "  ./muster replay diff data/master-0 data/master-1",
        "  ./muster replay diff data/master-0@4096 data/master-0@8192",
        "  ./muster replay diff data/master-0 --engine-jar old/muster-master.jar:old/muster-codecs.jar"
    })
public final class DiffCommand implements Callable<Integer>
{
    private static final Pattern REPLICA_POSITION = Pattern.compile("(.+)@(\\d[\\d,_]{0,17})");

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "A", description = "directory of a replica, optionally with @POSITION")
    private String one;

    @Parameters(
        index = "1", arity = "0..1", paramLabel = "B", description = "another one, or the same at another position")
    private String other;

    @Option(
        names = "--engine-jar",
        paramLabel = "PATH",
        description = "instead of B: apply A's log with the engine of another build too; the class path of its" +
            " master, and of its codecs if they differ")
    private String engineJar;

    @Option(names = "--max", paramLabel = "N", defaultValue = "50", description = "records to print at most")
    private int max;

    @Option(
        names = "--set", paramLabel = "NAME=VALUE", description = "overrides a limit or time of the log")
    private Map<String, String> overrides = Map.of();

    private record ReplicaPosition(ReplicaFiles files, Long position)
    {
        static ReplicaPosition of(final String text)
        {
            final Matcher matcher = REPLICA_POSITION.matcher(text);
            return matcher.matches() ?
                new ReplicaPosition(LogDirectory.open(Path.of(matcher.group(1))),
                    Long.parseLong(matcher.group(2).replaceAll("[,_]", ""))) :
                new ReplicaPosition(LogDirectory.open(Path.of(text)), null);
        }
    }

    @Override
    public Integer call()
    {
        if (max < 1)
        {
            throw ErrorCode.OPTION_INVALID.exception("--max is at least 1, not " + max);
        }
        if ((other == null) == (engineJar == null))
        {
            throw ErrorCode.OPTION_INVALID.exception("give either B or --engine-jar");
        }
        return engineJar == null ? compare(ReplicaPosition.of(one), ReplicaPosition.of(other)) :
            compareBuilds(ReplicaPosition.of(one));
    }

    private int compareBuilds(final ReplicaPosition first)
    {
        final PrintWriter out = spec.commandLine().getOut();
        try (ReplayedMaster master = open(first);
            BuildDiff diff = new BuildDiff(master, engineJar))
        {
            if (!diff.isComparable())
            {
                out.println("the two builds compute different digests, so only their events are compared");
            }
            if (!diff.findFirstDifference())
            {
                out.println("both builds have the same results up to position " + master.position());
                return 0;
            }
            out.println("the builds differ at position " + master.position() + ": [" +
                ReplicaComparison.text(master.entry()) + "] " + diff.outcomeDifference());
            diff.ownEvents().forEach((line) -> out.println("    sent here   " + line));
            diff.foreignEvents().forEach((line) -> out.println("    sent there  " + line));
            diff.records(max).forEach(out::println);
            return ErrorCode.RESULTS_DIFFER.exitStatus();
        }
    }

    private int compare(final ReplicaPosition first, final ReplicaPosition second)
    {
        final PrintWriter out = spec.commandLine().getOut();
        final boolean isBoth = first.position == null && second.position == null;
        final LogComparison comparison =
            isBoth ? new LogComparison(first.files, second.files).findFirstDifference() : null;
        if (isBoth)
        {
            printDifferences(comparison, out);
        }
        try (ReplayedMaster master = open(first);
            ReplayedMaster otherMaster = open(second))
        {
            master.seek(isBoth ? comparison.commonEnd() :
                first.position == null ? master.lastPosition() : first.position);
            otherMaster.seek(isBoth ? comparison.commonEnd() :
                second.position == null ? otherMaster.lastPosition() : second.position);
            final boolean isAlike = printDifferences(master, otherMaster, out);
            return isAlike && (!isBoth || !comparison.isDifferent()) ? 0 : ErrorCode.RESULTS_DIFFER.exitStatus();
        }
    }

    private ReplayedMaster open(final ReplicaPosition replica)
    {
        return new ReplayedMaster(replica.files, EngineSettingsParser.override(overrides));
    }

    private static void printDifferences(final LogComparison comparison, final PrintWriter out)
    {
        out.println(comparison.isDifferent() ? "the first difference is after position " + comparison.commonEnd() +
            ": [" + ReplicaComparison.text(comparison.one()) + "] and [" + ReplicaComparison.text(comparison.other()) +
                "]" :
            "the logs are equal up to the end of the shorter one");
    }

    private boolean printDifferences(final ReplayedMaster first, final ReplayedMaster second, final PrintWriter out)
    {
        final List<String> differences = first.engine().differencesFrom(second.engine(), max);
        differences.forEach(out::println);
        out.println((differences.isEmpty() ? "no record differs" : differences.size() < max ?
            differences.size() + " records differ" : "the first " + max + " records that differ") +
            "; here is " + describe(first) + ", there is " + describe(second));
        return first.engine().digest() == second.engine().digest();
    }

    private static String describe(final ReplayedMaster master)
    {
        return master.files().dir() + " at " + master.position() + ", digest " +
            Long.toHexString(master.engine().digest());
    }
}
