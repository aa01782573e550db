package io.muster.console.area;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.ClusterCall;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Defines an area. */
@Command(
    name = "put",
    header = "Create an area, or replace its definition.",
    description = "After a change of the game, the capacity or the parameters, players get new layers. The earlier" +
        " layers close when they are empty.",
    footer = {
        "  ./muster area put town --game realm --capacity 50",
        "  ./muster area put cave --game realm --capacity 8 --policy spread --parameter gems=9" })
final class PutAreaCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @ParentCommand
    private AreaCommand parent;

    @Mixin
    private ClusterOption options;

    @Parameters(paramLabel = "NAME", description = "1 to 12 of a-z 0-9 - _ .")
    private String name;

    @Option(names = "--game", paramLabel = "GAME", required = true, description = "the game of the layers")
    private String game;

    @Option(names = "--capacity", paramLabel = "N", required = true, description = "the seats of a layer")
    private int capacity;

    @Option(names = "--reserve", paramLabel = "N",
        description = "the last seats of a layer, which only the parties of its players get (default: a tenth)")
    private Integer reserve;

    @Option(names = "--policy", paramLabel = "POLICY", defaultValue = "fill",
        description = "fill: a player gets the fullest layer with room; spread: the emptiest")
    private String policy;

    @Option(names = "--layers", paramLabel = "N", defaultValue = "100", description = "maximum number of layers")
    private int layersMax;

    @Option(names = "--idle", paramLabel = "SECONDS", defaultValue = "60",
        description = "time after which an empty layer closes")
    private int idleS;

    @Option(names = "--parameter", paramLabel = "NAME=VALUE",
        description = "a number or a word for the game; up to eight times")
    private Map<String, String> parameters = Map.of();

    @Override
    public Integer call()
    {
        final ObjectNode area = Cluster.arguments().put("area", name).put("game", game).put("capacity", capacity)
            .put("policy", policy).put("layersMax", layersMax).put("idleMs", TimeUnit.SECONDS.toMillis(idleS));
        final ObjectNode values = area.putObject("parameters");
        parameters.forEach((key, value) -> values.set(key,
            value.matches("-?[0-9]{1,18}") ? values.numberNode(Long.parseLong(value)) : values.textNode(value)));
        parent.cluster(options).call(ClusterCall.PUT_AREA, reserve == null ? area : area.put("reserve", reserve));
        spec.commandLine().getOut().println("The area " + name + " is defined.");
        return 0;
    }
}
