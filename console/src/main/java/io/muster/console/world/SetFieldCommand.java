package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.release.DocumentFields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.Map;

/** The command {@code account set-field}. */
@Command(
    name = "set-field",
    header = "Correct fields of a document of JSON, such as that of a @Saved record.",
    description = "It is refused while a game has loaded the collection. `account documents` shows the fields.",
    footer = "  ./muster account set-field ada daily main streak=7 gear.hat=straw --reason ticket-81")
final class SetFieldCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private AccountArgument account;

    @Parameters(index = "1", paramLabel = "COLLECTION", description = "from ./muster account documents")
    private String collection;

    @Parameters(index = "2", paramLabel = "NAME", description = "of the document; most records have only main")
    private String name;

    @Parameters(index = "3..*", arity = "1..*", paramLabel = "FIELD=JSON",
        description = "a field, with dots for nested objects; null gives it its default")
    private Map<String, String> values;

    @Override
    public Integer call()
    {
        final ObjectNode request = account.resolve(options);
        final JsonNode document = options.call(WorldCall.DOCUMENTS, request.deepCopy()).path("items").valueStream()
            .filter((it) -> it.path("collection").asText().equals(collection) && it.path("name").asText().equals(name))
            .findFirst().orElseThrow(() -> ErrorCode.OPTION_INVALID.exception(
            account + " has no document " + collection + "/" + name + "; nothing was changed"));
        final ObjectNode fields = JsonArgument.objectOf("the document", document.path("text").asText());
        final DocumentFields checked = new DocumentFields(fields, records(),
            (path, json) -> JsonArgument.objectOf(path, "{\"value\":" + json + "}").get("value"));
        values.forEach(checked::set);
        request.put("collection", collection).put("name", name).put("version", document.path("version").asLong())
            .put("text", fields.toString());
        options.printChange(
            options.call(WorldCall.PUT_DOCUMENT, reason.addTo(request)), "The document is now " + fields);
        return 0;
    }

    private List<String> records()
    {
        return options.cluster().call(ClusterCall.SAVED_RECORDS, Cluster.arguments().put("collection", collection))
            .path("items").valueStream().map(JsonNode::asText).toList();
    }
}
