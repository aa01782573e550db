package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.cluster.Cluster;
import io.muster.console.cluster.world.WorldCall;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Parameters;

import java.util.List;

/** The account that a command names. */
final class AccountArgument
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "id, name, e-mail address or external subject")
    private String text;

    /**
     * Returns arguments with the id of the only account that matches. An id goes before a name of digits.
     *
     * @throws CodedException ACCOUNT_NOT_FOUND.
     */
    ObjectNode resolve(final WorldOptions options)
    {
        return resolve(options, text);
    }

    /** Resolves an account that is not the first parameter of its command. */
    static ObjectNode resolve(final WorldOptions options, final String text)
    {
        final List<String> ids = options.call(WorldCall.FIND, Cluster.arguments().put("text", text)).path("items")
            .valueStream().map((match) -> match.path("id").asText()).toList();
        if (!ids.contains(text) && ids.size() != 1)
        {
            throw ErrorCode.ACCOUNT_NOT_FOUND.exception(ids.isEmpty() ? "no account matches '" + text + "'" :
                "'" + text + "' matches several accounts; use one of the ids " + String.join(", ", ids));
        }
        return Cluster.arguments().put("id", Long.parseLong(ids.contains(text) ? text : ids.get(0)));
    }

    /** Returns the account as the operator has named it. */
    @Override
    public String toString()
    {
        return String.valueOf(text);
    }
}
