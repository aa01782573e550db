package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.DataFolderOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.ProgressLine;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.HostsFile;
import io.muster.console.local.LocalCluster;
import io.muster.console.operate.Confirmation;
import io.muster.console.operate.Operation;
import io.muster.console.operate.OperationClient;
import io.muster.console.operate.OperationRequest;
import io.muster.console.operate.OperationText;
import io.muster.console.remote.ApiOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The options that all commands about accounts and the store have, and the way to the cluster that they name. */
final class WorldOptions
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private DataFolderOption dataOption;

    @Option(names = "--hosts", paramLabel = "FILE",
        description = "the nodes of a cluster that ./muster up did not start")
    private Path hosts;

    @Mixin
    private ApiOption api;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    private WorldCalls calls;

    static ObjectNode arguments()
    {
        return JsonNodeFactory.instance.objectNode();
    }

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
        api.refuse("--hosts", "--data");
        return api.isRemote() ? call.sendTo(api.client(), arguments, key) :
            calls().call(call, arguments, requester(key));
    }

    /** Adds a shard, shows the progress, and returns the ended operation. */
    Operation addShard(final ObjectNode arguments)
    {
        api.refuse("--hosts", "--data");
        final ProgressLine line = new ProgressLine(notes());
        try
        {
            if (api.isRemote())
            {
                final JsonNode begun = api.client().post("/v1/store/shards", arguments, newKey());
                return api.operations().awaitEnd(announce(new Operation((ObjectNode)begun)),
                    (running) -> line.update(() -> OperationText.progress(running)));
            }
            final ShardAddition addition = calls().shardAddition(arguments, requester(newKey()));
            announce(addition.begin());
            return addition.run((text) -> line.update(() -> text));
        }
        finally
        {
            line.clear();
        }
    }

    private Operation announce(final Operation begun)
    {
        notes().println(begun + " runs. If it is interrupted: ./muster store add-shard --resume op-" + begun.id());
        notes().flush();
        return begun;
    }

    private static Requester requester(final String key)
    {
        return new Requester(OperationRequest.operator(), "via=cli", key);
    }

    private WorldCalls calls()
    {
        if (calls == null)
        {
            final LocalCluster cluster =
                hosts == null ? BackgroundCluster.find(dataOption.data) : HostsFile.read(hosts).cluster();
            calls = new WorldCalls(() -> cluster, new OperationClient(cluster));
        }
        return calls;
    }

    /** Prints a reply as JSON or as text. */
    void print(final JsonNode reply, final BiConsumer<JsonNode, PrintWriter> text)
    {
        if (isJson)
        {
            spec.commandLine().getOut().println(JsonFileOption.pretty(reply));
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

    /** Returns the output for text beside the result, which must not spoil JSON. */
    private PrintWriter notes()
    {
        return isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }
}
