package io.muster.console.crash;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.crash.CrashLimits;
import io.muster.codecs.world.ServiceCalls;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.find.CrashReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** Lists the crashed instances. */
@Command(
    name = "crashes",
    header = "List the crashed game instances, with stack traces and the commands that replay them.",
    description = "The masters keep the latest " + CrashLimits.CRASHES_MAX + " crashes. Run a" +
        " replay on the machine of its game node, or copy the capture from there.",
    footer = {
        "  ./muster crashes",
        "  ./muster crashes 42",
        "  ./muster crashes --where kind=fatal --json"
    })
public final class CrashesCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;
    @Mixin
    private ClusterOption options;
    @Parameters(arity = "0..1", paramLabel = "INSTANCE", description = "only the crash of this instance")
    private Long instanceId;
    @Option(names = "--where", paramLabel = "CONDITIONS", defaultValue = "",
        description = "conditions on id, node, kind, tick or time-ms, as for muster find (default: none)")
    private String where;
    @Option(names = "--limit", paramLabel = "N", defaultValue = "10", description = "maximum number of crashes")
    @OptionRange(min = 1, max = CrashLimits.CRASHES_MAX)
    private int limit;
    @Option(names = "--json", description = "print JSON instead of text")
    private boolean isJson;

    @Override
    public Integer call()
    {
        if (instanceId != null && instanceId <= 0)
        {
            throw ErrorCode.OPTION_INVALID.exception("the id of an instance is at least 1, not " + instanceId);
        }
        if (instanceId != null)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside an instance", "--where", "--limit");
        }
        final List<JsonNode> crashes = read(options.cluster());
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson)
        {
            final ObjectNode root = JsonNodeFactory.instance.objectNode();
            root.putArray("found").addAll(crashes);
            out.println(root.toPrettyString());
            return 0;
        }
        crashes.forEach((crash) -> out.println(textOf(crash) + System.lineSeparator()));
        out.println(crashes.isEmpty() ? "No crash is listed." : crashes.size() + " found, newest first" +
            (instanceId == null && crashes.size() == limit ? "; a higher --limit may show more." : "."));
        return 0;
    }

    private List<JsonNode> read(final Cluster cluster)
    {
        final Stream<Long> ids = instanceId != null ? Stream.of(instanceId) :
            cluster.rows("crashes", where, "newest", limit).stream().map((row) -> row.path("id").asLong());
        return ids.map((id) -> cluster.call(ClusterCall.CRASH, Cluster.arguments().put("id", id))).toList();
    }

    /** Returns the lines that describe a crash of {@link CrashReader}. */
    public static String textOf(final JsonNode crash)
    {
        final String kind = crash.path("kind").asText();
        final boolean isCall = ServiceCalls.isId(crash.path("id").asLong());
        final String event = switch (kind)
        {
            case "threw" -> isCall ? "threw" : "threw in tick " + crash.path("tick").asLong();
            case "not-loaded", "not-started" -> "failed to start";
            case "engine" -> "failed";
            case "stuck" -> "did not return";
            default -> "ended its node";
        };
        final String replay = crash.has("replay") ? crash.path("replay").asText() : "none, since " +
            (kind.equals("not-loaded") ? "the game failed before its first call" : "the node has no capture.dir");
        final boolean isServer = crash.path("id").asLong() >= CrashLimits.FIRST_SERVER_ID;
        return (isCall ? "call " : isServer ? "server " : "instance ") + crash.path("id")
            .asLong() + " of " + crash.path("game").asText() +
            " " + event + ", on node " + crash.path("node").asInt() + " at " +
            Instant.ofEpochMilli(crash.path("timeMs").asLong()).truncatedTo(ChronoUnit.SECONDS) + "\n" +
            crash.path("stackTrace").asText().indent(2) +
            (kind.equals("engine") ? "  replay: none for an engine server" : "  replay: " + replay);
    }
}
