package io.muster.console.replay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.verify.ReplicaCheck;
import io.muster.replay.verify.ReplicaComparison;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import static io.muster.node.text.PlainJson.JSON;

/** The command {@code replay verify}. */
@Command(
    name = "verify",
    header = "Compare the replicas of a cluster: their logs, and their snapshots with the logs.",
    description = {
        "Reads every frame and verifies its checksum. Compares the logs entry by entry, replays each, and compares" +
            " the digest of the state with each snapshot and, at the last common position, with the other replicas." +
            " With three or more replicas it names the one that differs. --json has a hash of each leadership" +
            " term. Exit status 1: there is a difference, 3: a file is corrupt."
    },
    footer = "  ./muster replay verify data/master-0 data/master-1 data/master-2")
public final class VerifyCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Parameters(arity = "1..9", paramLabel = "DIR", description = "directories of replicas of one cluster")
    private List<Path> dirs;

    @Option(
        names = "--set", paramLabel = "NAME=VALUE", description = "a setting that the replicas had and did not record")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--json", description = "print an object instead of lines")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final List<ReplicaFiles> members = new ArrayList<>();
        dirs.forEach((dir) -> members.add(LogDirectory.open(dir)));
        final long from = members.stream().mapToLong((it) -> it.log().startPosition()).max().orElseThrow();
        final long end = members.stream().mapToLong((it) -> it.log().stopPosition()).min().orElseThrow();
        if (from > end)
        {
            throw ErrorCode.CLUSTERS_DIFFER.exception("the logs do not overlap: one begins at " + from +
                ", another ends at " + end);
        }
        final PrintWriter err = spec.commandLine().getErr();
        err.println("comparing the logs");
        final ReplicaComparison comparison = new ReplicaComparison(members);
        final long to = comparison.commonEnd();
        final List<ReplicaCheck> checks = new ArrayList<>();
        for (final ReplicaFiles member : members)
        {
            err.println("checking and replaying " + member.dir());
            checks.add(new ReplicaCheck(member, overrides).run(from, to));
        }
        comparison.compare(checks);
        if (checks.stream().anyMatch(ReplicaCheck::hasSchema1))
        {
            comparison.notes().add(ReplayedMaster.SCHEMA_1_NOTE);
        }
        print(spec.commandLine().getOut(), checks, comparison, from, to);
        return checks.stream().anyMatch(ReplicaCheck::isCorrupt) ? 3 : comparison.differences().isEmpty() ? 0 : 1;
    }

    private void print(
        final PrintWriter out,
        final List<ReplicaCheck> checks,
        final ReplicaComparison comparison,
        final long from,
        final long to)
    {
        if (isJson)
        {
            final ObjectNode root = JSON.createObjectNode().put("from", from).put("to", to);
            checks.forEach((check) -> root.withArray("members").add(check.json()));
            comparison.differences().forEach(root.withArray("findings")::add);
            comparison.notes().forEach(root.withArray("notes")::add);
            out.println(root.toPrettyString());
            return;
        }
        out.printf(Locale.ROOT, "all replicas have positions %,d to %,d%n", from, to);
        checks.forEach((check) -> check.lines().forEach(out::println));
        comparison.notes().forEach(out::println);
        comparison.differences().forEach((finding) -> out.println("DIFFERENT: " + finding));
        if (comparison.differences().isEmpty())
        {
            out.println(checks.stream().anyMatch(ReplicaCheck::isCorrupt) ? "CORRUPT: see above" :
                "ok: all replicas have the same entries and the same state");
        }
    }
}
