package io.muster.console.master;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.console.command.DurationConverter;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.Operation;
import io.muster.console.remote.ApiOption;
import io.muster.console.remote.RemoteOperations;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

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
    private ClusterOption cluster;

    @Mixin
    private ApiOption api;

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
        if (api.isRemote())
        {
            api.refuse("--list", "--wait");
            final Operation done = api.operations().run(RemoteOperations.request(OperationKind.SNAPSHOT, "", ""));
            out.println(isJson ? JsonFileOption.pretty(done.row()) :
                "All masters that are up have a snapshot: " + done.text("phase") + ".");
            return 0;
        }
        final MasterPages masters = cluster.pages();
        if (isList)
        {
            final List<MasterPage> pages = masters.readAll();
            if (pages.isEmpty())
            {
                throw ErrorCode.REPLICAS_UNREACHABLE.exception("no master replies");
            }
            final ObjectNode root = new ObjectMapper().createObjectNode();
            print(out, root, pages);
            return 0;
        }
        cluster.run(OperationKind.SNAPSHOT, (phase) ->
        {
            final ClusterSnapshot snapshot = ClusterSnapshot.take(masters, TimeUnit.NANOSECONDS.toMillis(waitNs));
            print(out, snapshot);
            return snapshot.result();
        });
        return 0;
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
        final ObjectNode root = new ObjectMapper().createObjectNode().put("position", snapshot.position());
        if (snapshot.pausedNs() >= 0)
        {
            root.put("pausedMs", snapshot.pausedNs() / NS_PER_MS);
        }
        snapshot.withoutPage().forEach(root.putArray("down")::add);
        print(out, root, snapshot.replicas());
    }

    private void print(final PrintWriter out, final ObjectNode root, final List<MasterPage> pages)
    {
        if (isJson)
        {
            final ArrayNode masters = root.putArray("masters");
            pages.forEach((page) -> masters.addObject()
                .put("name", page.name())
                .put("position", page.snapshotPosition())
                .put("bytes", page.number("snapshot_bytes"))
                .put("tookMs", page.number("snapshot_ms")));
            out.println(JsonFileOption.pretty(root));
            return;
        }
        out.printf(Locale.ROOT, "%-10s %16s %14s %9s%n", "master", "position", "bytes", "took");
        for (final MasterPage page : pages)
        {
            if (page.snapshotPosition() == 0)
            {
                out.printf(Locale.ROOT, "%-10s %16s%n", page.name(), "no snapshot");
            }
            else
            {
                out.printf(Locale.ROOT, "%-10s %,16d %,14d %6d ms%n", page.name(), page.snapshotPosition(),
                    page.number("snapshot_bytes"), page.number("snapshot_ms"));
            }
        }
    }
}
