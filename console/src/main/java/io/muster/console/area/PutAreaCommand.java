package io.muster.console.area;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.world.ReasonOption;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.UnitParser;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Defines an area. */
@Command(
    name = "put",
    header = "Create an area, or change the given parts of its definition.",
    description = "After a change of the game, the capacity or the parameters, players get new layers. The earlier" +
        " layers close when they are empty.",
    footer = {
        "  ./muster area put town --game realm --capacity 50",
        "  ./muster area put cave --game realm --capacity 8 --policy spread --parameter gems=9" })
final class PutAreaCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Mixin
    private ReasonOption reason;

    @Parameters(paramLabel = "NAME", description = "1 to 12 of a-z 0-9 - _ .")
    private String name;

    @Option(names = "--game", paramLabel = "GAME", description = "the game of the layers; a new area needs it")
    private String game;

    @Option(names = "--capacity", paramLabel = "N", description = "the seats of a layer; a new area needs it")
    private Integer capacity;

    @Option(names = "--reserve", paramLabel = "N",
        description = "the last seats of a layer, which only the parties of its players get (default: a tenth)")
    private Integer reserve;

    @Option(names = "--policy", paramLabel = "POLICY",
        description = "fill (default): a player gets the fullest layer with room; spread: the emptiest")
    private String policy;

    @Option(names = "--layers", paramLabel = "N", description = "maximum number of layers (default: 100)")
    private Integer layersMax;

    @Option(names = "--idle", paramLabel = "SECONDS",
        description = "time after which an empty layer closes, by default 60s")
    @OptionRange(min = 0, max = Integer.MAX_VALUE / 1_000, unit = "s")
    private Integer idleS;

    @Option(names = "--parameter", paramLabel = "NAME=VALUE",
        description = "a whole number or a word for the game; up to eight times. NAME= removes a parameter")
    private Map<String, String> parameters = Map.of();

    @Override
    public Integer call()
    {
        final ObjectNode area = Cluster.arguments().put("area", name).put("game", game).put("capacity", capacity)
            .put("reserve", reserve).put("policy", policy).put("layersMax", layersMax)
            .put("idleMs", idleS == null ? null : TimeUnit.SECONDS.toMillis(idleS)).removeNulls();
        parameters.forEach((key, value) -> area.withObjectProperty("parameters").set(key, valueOf(key, value)));
        final JsonNode result = options.cluster().call(ClusterCall.PUT_AREA, reason.addTo(area));
        spec.commandLine().getOut().println("The area " + name + " is defined.");
        result.optional("definition").ifPresent(spec.commandLine().getOut()::println);

        return 0;
    }

    /** Digits with a leading zero or in double quotes are a word, so that they stay as they were written. */
    private JsonNode valueOf(final String key, final String value)
    {
        if (value.matches("[-+]?(0(\\.\\d+)?|[1-9][\\d_,.' ]*(e\\d+)?)"))
        {
            try
            {
                return LongNode.valueOf(UnitParser.wholeNumber(value));
            }
            catch (final IllegalArgumentException ex)
            {
                ArgumentChecks.warn(spec.commandLine(), ErrorCode.VALUE_DOUBTFUL,
                    key + " is a word for the game, since " + value + " " + ex.getMessage());
            }
        }

        return value.isEmpty() ? null : TextNode.valueOf(value.replaceFirst("^\"(.*)\"$", "$1"));
    }
}
