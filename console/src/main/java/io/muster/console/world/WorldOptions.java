package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.operate.Confirmation;
import io.muster.operations.cluster.BegunOperation;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.operate.Operation;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The options that all commands about accounts and the store have, and the way to the cluster that they name. */
final class WorldOptions
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    private Cluster cluster;

    static String newKey()
    {
        return UUID.randomUUID().toString();
    }

    JsonNode call(final WorldCall call, final ObjectNode arguments)
    {
        return call(call, arguments, newKey());
    }

    JsonNode call(final WorldCall call, final ObjectNode arguments, final String key)
    {
        return cluster().call(call, arguments, key);
    }

    /** Adds a shard, shows the progress, and returns the operation when it is done. */
    Operation addShard(final ObjectNode arguments)
    {
        final BegunOperation begun = cluster().addShard(arguments);
        notes().println(begun.operation() + " runs. If it is interrupted: ./muster store add-shard --resume op-" +
            begun.operation().id());
        notes().flush();
        return begun.finish(new ProgressLine(notes()));
    }

    Cluster cluster()
    {
        options.refuseWithServer("--hosts", "--config", "--data");
        if (cluster == null)
        {
            cluster = options.cluster();
        }
        return cluster;
    }

    /** Prints a reply as JSON or as text. */
    void print(final JsonNode reply, final BiConsumer<JsonNode, PrintWriter> text)
    {
        if (isJson)
        {
            spec.commandLine().getOut().println(reply.toPrettyString());
        }
        else
        {
            text.accept(reply, spec.commandLine().getOut());
        }
    }

    /** Prints the result of a change as JSON, or as a sentence with its operation. */
    void printChange(final JsonNode reply, final String sentence)
    {
        print(reply, (result, out) -> out.println(sentence + " (" + result.path("operation").asText() + ")."));
    }

    /** Returns true if the operator agrees, and otherwise says that nothing was changed. */
    boolean confirm(final boolean isConfirmed, final String question)
    {
        final boolean agrees = isConfirmed || Confirmation.ask(question);
        if (!agrees)
        {
            notes().println("Nothing was changed.");
        }
        return agrees;
    }

    void warn(final String sentence)
    {
        notes().println(sentence);
        notes().flush();
    }

    /** Returns the output for text beside the result, which must not spoil JSON. */
    private PrintWriter notes()
    {
        return isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }
}
