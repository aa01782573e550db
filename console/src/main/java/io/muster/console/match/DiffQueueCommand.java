package io.muster.console.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.rules.RuleFiles;
import io.muster.operations.cluster.QueueRows;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares a queue with a file. */
@Command(
    name = "diff",
    header = "Show what queue put would change.",
    description = {
        "The exit status is 1 if there are differences."
    },
    footer = {
        "  ./muster queue diff ranked rules.json"
    })
public final class DiffQueueCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Parameters(index = "1", paramLabel = "FILE", description = "as for queue put")
    private Path file;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final ObjectNode given = RuleFiles.read(file, spec).json;
        final JsonNode present = QueueRows.of(options.cluster()).named(name).get("definition");
        final Map<String, String> before = new TreeMap<>();
        final Map<String, String> after = new TreeMap<>();
        flatten("", present, before);
        flatten("", PutQueueCommand.changed(present, given), after);
        Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
            .filter((path) -> !Objects.equals(before.get(path), after.get(path))).forEach((path) ->
            out.println(path.substring(1) + ": " + before.getOrDefault(path, "(none)") + " -> " +
            after.getOrDefault(path, "(none)")));
        if (before.equals(after))
        {
            out.println("No differences.");
        }
        return before.equals(after) ? 0 : 1;
    }

    private static void flatten(final String path, final JsonNode node, final Map<String, String> values)
    {
        node.properties().forEach((it) -> flatten(path + "." + it.getKey(), it.getValue(), values));
        for (int i = 0; node.isArray() && i < node.size(); i++)
        {
            flatten(path + "[" + i + "]", node.get(i), values);
        }
        if (node.isValueNode())
        {
            values.put(path, node.toString());
        }
    }
}
