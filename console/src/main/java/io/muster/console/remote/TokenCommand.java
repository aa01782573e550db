package io.muster.console.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.local.LocalAdminApi;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.NodeSettings;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.find.TextTable;
import io.muster.operations.local.BackgroundCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.UUID;

/** Manages the tokens of the admin API. */
@Command(
    name = "token",
    header = "List, create and revoke tokens of the admin API, or let a machine join.",
    description = {
        "A viewer reads the state of the cluster, an operator also changes it, and an admin also manages tokens. The" +
            " token is printed once, when it is created. A revoked one is refused at once.",
        "",
        "`join` prints the command with which one machine joins a region as a front node."
    },
    footer = {
        "  ./muster token list",
        "  ./muster token create ci --role operator > ci.token && chmod 600 ci.token",
        "  ./muster token revoke 3",
        "  ./muster token join us-east"
    })
public final class TokenCommand implements MusterCommand
{
    /** The actions, as written on the command line. */
    enum Action
    {
        list, create, revoke, join
    }

    /** The roles, as written on the command line. */
    enum RoleArgument
    {
        viewer, operator, admin, deployer, backend
    }

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}")
    private Action action;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME|ID",
        description = "name of the new token, id of the one to revoke, or the region to join")
    private String subject;

    @Option(names = "--role", paramLabel = "ROLE", defaultValue = "viewer",
        description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private RoleArgument role;

    @Option(names = "--days", paramLabel = "DAYS", defaultValue = "90",
        description = "days until the token expires")
    @OptionRange(min = 1, max = 3_650, unit = "days")
    private int days;

    @Option(names = "--minutes", paramLabel = "MINUTES", defaultValue = "15",
        description = "minutes until a token for a join expires (default: ${DEFAULT-VALUE})")
    @OptionRange(min = 1, max = 1_440, unit = "minutes")
    private int minutes;

    @Option(names = "--json", description = "print JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        if (action != Action.join)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside " + action, "--minutes");
        }
        else if (subject == null || !NodeSettings.isRegion(subject))
        {
            throw new ParameterException(
                spec.commandLine(), "name the region, such as us-east; it has " + NodeSettings.REGION_FORM);
        }
        if (subject == null && action != Action.list)
        {
            throw new ParameterException(spec.commandLine(), action == Action.create ?
                "give the new token a name, such as ci" : "give the id of the token; ./muster token list shows it");
        }
        if (action != Action.create)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside " + action, "--role", "--days");
        }
        final AdminClient client = options.data().filter((data) -> BackgroundCluster.file(data).server() == null)
            .map(LocalAdminApi::client).orElseGet(options::api);
        final JsonNode reply = switch (action)
        {
            case list -> client.get("/v1/tokens");
            case create -> client.post("/v1/tokens", JsonNodeFactory.instance.objectNode()
                .put("name", subject).put("role", role.name()).put("expiresDays", days), newKey());
            case revoke -> client.post("/v1/tokens/" + id() + "/revoke", JsonNodeFactory.instance.objectNode(),
                newKey());
            case join -> client.post("/v1/join-tokens", JsonNodeFactory.instance.objectNode()
                .put("region", subject).put("expiresMinutes", minutes), newKey());
        };
        print(spec.commandLine().getOut(), reply);
        return 0;
    }

    private static String newKey()
    {
        return UUID.randomUUID().toString();
    }

    private String id()
    {
        if (!subject.matches("[1-9][0-9]{0,8}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + subject + "' is not the id of a token");
        }
        return subject;
    }

    private void print(final PrintWriter out, final JsonNode reply)
    {
        if (isJson)
        {
            out.println(reply.toPrettyString());
        }
        else if (action == Action.list)
        {
            new TextTable(Cluster.itemsOf(reply)).print(out);
        }
        else if (action == Action.join)
        {
            printJoin(out, reply);
        }
        else
        {
            out.println(action == Action.create ? reply.path("token").asText() : "Token " + subject + " is revoked.");
        }
    }

    private void printJoin(final PrintWriter out, final JsonNode reply)
    {
        final String token = reply.path("token").asText();
        final List<String> names = reply.path("certificateNames").valueStream().map(JsonNode::asText).toList();
        out.println("Run this on the new machine of the region " + subject + ". The token works once, for " + minutes +
            (minutes == 1 ? " minute." : " minutes."));
        out.println();
        // A shell would expand the brackets of an IPv6 address.
        out.println("  ./muster join " + (token.contains("[") ? "'" + token + "'" : token));
        out.println();
        out.println("Append the public name of that machine, and a certificate for the name:");
        out.println("  --set session.playerHost=NAME --set session.tlsCertFile=FILE --set session.tlsKeyFile=FILE");
        if (!names.isEmpty())
        {
            out.println("Leave out the two files if the name matches the cluster's certificate: " +
                String.join(", ", names));
        }
    }
}
