package io.muster.console.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.master.ClusterSnapshot;
import io.muster.operations.master.MasterPage;
import io.muster.operations.master.MasterPages;
import io.muster.operations.operate.Operation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import static io.muster.node.text.PlainJson.JSON;

/** Takes a snapshot on all masters. */
@Command(
    name = "snapshot",
    header = "Take a snapshot on all masters now.",
    description = {
        "Masters take snapshots by themselves, every master.snapshotInterval. Take one before you restart masters, so" +
            " that they replay less of the log. Commands continue while the snapshot is written. If one is running" +
            " already, the command waits for it.",
        "",
        "A master reads its snapshot back before it is reported here."
    },
    exitCodeList = {
        "0:all masters that are up have an intact snapshot",
        "4:refused, no master leads",
        "5:the result is not known yet"
    },
    footer = {
        "  ./muster snapshot",
        "  ./muster snapshot --list      the newest snapshot of each master"
    })
public final class SnapshotCommand implements MusterCommand
{
    private static final double NS_PER_MS = 1e6;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--list", description = "take no snapshot, and show the newest one of each master")
    private boolean isList;

    @Option(names = "--wait", paramLabel = "TIME", defaultValue = "10m", converter = DurationConverter.class,
        description = "time limit for all masters (default: ${DEFAULT-VALUE})")
    private long waitNs;

    @Option(names = "--json", description = "print JSON instead of text")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final long waitMs = TimeUnit.NANOSECONDS.toMillis(waitNs);
        if (isList)
        {
            print(out, Cluster.arguments(), options.cluster().items(ClusterCall.SNAPSHOTS));
        }
        else if (options.isRemote())
        {
            requestSnapshot(out, waitMs);
        }
        else
        {
            final MasterPages masters = MasterPages.of(options.direct().processes());
            options.run(OperationKind.SNAPSHOT, (phase) ->
            {
                final ClusterSnapshot snapshot = ClusterSnapshot.take(masters, waitMs, phase);
                print(out, snapshot);
                return snapshot.result();
            });
        }
        return 0;
    }

    /** The admin API takes the snapshot, and reports only its position. */
    private void requestSnapshot(final PrintWriter out, final long waitMs)
    {
        final Cluster cluster = options.cluster();
        final ObjectNode change = Cluster.change("snapshot", "", "");
        if (spec.commandLine().getParseResult().hasMatchedOption("--wait"))
        {
            change.put("timeoutMs", waitMs);
        }
        final Operation done = cluster.awaitEnd(cluster.begin(change).operation()).requireDone();
        out.println(isJson ? done.row().toPrettyString() :
            "All masters that are up have a snapshot: " + done.text("phase") + ".");
    }

    private void print(final PrintWriter out, final ClusterSnapshot snapshot)
    {
        if (!isJson)
        {
            out.printf(Locale.ROOT, "All masters that are up have a snapshot at position %,d. %s%n",
                snapshot.position(), snapshot.pausedNs() < 0 ? "It was running already." : String.format(Locale.ROOT,
                    "Commands waited for at most %.1f ms.", snapshot.pausedNs() / NS_PER_MS));
            snapshot.withoutPage().forEach((name) -> out.println(name + " does not reply and has no snapshot."));
        }
        final ObjectNode root = JSON.createObjectNode().put("position", snapshot.position());
        if (snapshot.pausedNs() >= 0)
        {
            root.put("pausedMs", snapshot.pausedNs() / NS_PER_MS);
        }
        snapshot.withoutPage().forEach(root.putArray("down")::add);
        print(out, root, snapshot.replicas().stream().map(MasterPage::snapshotRow).toList());
    }

    private void print(final PrintWriter out, final ObjectNode root, final List<ObjectNode> masters)
    {
        if (isJson)
        {
            root.putArray("masters").addAll(masters);
            out.println(root.toPrettyString());
            return;
        }
        out.printf(Locale.ROOT, "%-10s %16s %14s %9s%n", "master", "position", "bytes", "took");
        for (final ObjectNode master : masters)
        {
            final String name = master.path("name").asText();
            final long position = master.path("position").asLong();
            out.println(position == 0 ? String.format(Locale.ROOT, "%-10s %16s", name, "no snapshot") :
                String.format(Locale.ROOT, "%-10s %,16d %,14d %6d ms",
                    name, position, master.path("bytes").asLong(), master.path("tookMs").asLong()));
        }
    }
}
