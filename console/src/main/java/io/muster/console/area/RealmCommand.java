package io.muster.console.area;

import io.muster.bots.realm.WanderResult;
import io.muster.bots.realm.Wanderers;
import io.muster.client.SessionNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;

/** Plays the sample realm. */
@Command(
    name = "realm",
    header = "Define the three areas of the sample realm, and let bots wander through them.",
    description = "Each bot gets a new guest account, which stays. It collects gems, walks through gates, and" +
        " compares its bag with the stored one at each arrival. Kill a node meanwhile, to see that nothing is lost.",
    footer = {
        "  ./muster realm",
        "  ./muster realm --bots 300 --transfers 10000 --json realm.json" })
public final class RealmCommand implements MusterCommand
{
    private static final int CAPACITY = 32;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--bots", paramLabel = "N", defaultValue = "200", description = "number of bots")
    @OptionRange(min = 1, max = 2_000)
    private int bots;

    @Option(names = "--transfers", paramLabel = "N", defaultValue = "2000", description = "end after so many")
    @OptionRange(min = 1, max = 100_000_000)
    private int transfers;

    @Mixin
    private JsonFileOption json;

    /** Defines the areas of the realm in a cluster. */
    public static void defineAreas(final Cluster cluster)
    {
        Wanderers.AREAS.forEach((area) -> cluster.call(ClusterCall.PUT_AREA,
            Cluster.arguments().put("area", area).put("game", "realm").put("capacity", CAPACITY).put("idleMs", 5_000)));
    }

    @Override
    public Integer call()
    {
        json.check();
        defineAreas(options.cluster());
        final List<SessionNode> nodes = options.cluster().rows("nodes", "kind=session up=yes", null, Integer.MAX_VALUE)
            .stream().map((row) -> Endpoint.of(row.path("playerHost").asText(), row.path("tcpPort").asInt()))
            .map(SessionNode::of).toList();
        if (nodes.isEmpty())
        {
            throw ErrorCode.NOT_UP.exception("no session node is up");
        }

        OpenFileLimit.ofThisProcess().require(bots);
        final ProgressLine progress = new ProgressLine(spec.commandLine().getOut());
        final WanderResult result = Wanderers.run(nodes, bots, (done) ->
        {
            progress.update(() -> done + " of " + transfers + " transfers");
            return done < transfers;
        });
        progress.clear();
        json.write(result);
        spec.commandLine().getOut().println(result.sentence());
        return result.violations().isEmpty() ? 0 : 1;
    }
}
