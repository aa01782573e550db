package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.operate.OperationText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster call}. */
@Command(
    name = "call",
    header = "Call a method of a service, as the studio's backend does.",
    description = "Prints the result as JSON. See docs/games/services.md.",
    exitCodeList = {
        "0:applied",
        "2:the arguments are no JSON object, or the account does not exist",
        "4:refused, nothing was changed",
        "5:the result is not known; repeat the command with its key"
    },
    footer = {
        "  ./muster call meta.buy '{\"item\": \"hat\"}' --account ada",
        "  ./muster call shop.deliver '{\"gems\": 500}' --account id:4711 --key order-4711"
    })
public final class CallCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Parameters(index = "0", paramLabel = "METHOD", description = "from ./muster services")
    private String method;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ARGUMENTS", defaultValue = "{}",
        description = "a JSON object with the parameters by name")
    private String arguments;

    @Option(names = "--account", paramLabel = "ACCOUNT",
        description = "id, name, e-mail address or external subject (default: none, as for a job)")
    private String account;

    @Mixin
    private KeyOption key;

    @Override
    public Integer call()
    {
        final JsonNode values = JsonArgument.argumentsOf(arguments);
        final ObjectNode request = account == null ? Cluster.arguments() : AccountArgument.resolve(options, account);
        request.put("method", method).set("arguments", values);
        final JsonNode reply = key.send(options, account == null ? WorldCall.CLUSTER_CALL : WorldCall.CALL, request);
        final boolean isApplied = reply.has("result");
        options.print(reply, (it, out) -> out.println(isApplied ? it.get("result").toString() : OperationText.printable(
            ("The call is refused with " + it.path("code").asText() + ". " + it.path("detail").asText()).strip())));
        if (reply.path("isRepeat").asBoolean())
        {
            options.warn("This is the reply to an earlier call with this key. Nothing has changed now.");
        }
        if (!reply.path("isFinal").asBoolean(true))
        {
            options.warn("The key is still free. If a release is at fault, repeat the call after its correction.");
        }
        return isApplied ? 0 : ErrorCode.CALL_NOT_MADE.exitStatus();
    }
}
