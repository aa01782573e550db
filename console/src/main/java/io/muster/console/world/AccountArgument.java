package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.world.NameKey;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.find.IdOrName;
import io.muster.operations.operate.OperationText;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.stream.Collectors;

/** The account that a command names. */
final class AccountArgument
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "id, name, e-mail address or external subject")
    private String text;

    /**
     * Returns arguments with the id of the only account that matches. See {@link IdOrName} for a name of digits.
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
        final IdOrName given = IdOrName.of(text);
        final List<JsonNode> matches = options.call(WorldCall.FIND, Cluster.arguments().put("text", given.text()))
            .path("items").valueStream().filter((match) -> isMeant(text, given, match)).toList();
        if (matches.size() != 1)
        {
            throw ErrorCode.ACCOUNT_NOT_FOUND.exception(matches.isEmpty() ? "no account matches '" + text + "'" :
                "'" + text + "' matches several accounts; write " + matches.stream()
                .map((it) -> "id:" + it.path("id") + " for " + OperationText.printable(it.path("name").asText()))
                .collect(Collectors.joining(", or ")));
        }

        return Cluster.arguments().put("id", matches.get(0).path("id").asLong());
    }

    /** The search returns every account that has the text in any role, and reads 007 as the id 7. */
    private static boolean isMeant(final String text, final IdOrName given, final JsonNode match)
    {
        final boolean hasId = given.text().matches("0*" + match.path("id").asLong());
        final boolean hasName = NameKey.fold(match.path("name").asText()).equals(NameKey.fold(given.text()));

        return hasId && given.mayBeId() || hasName && given.mayBeName() || !hasId && text.equals(given.text());
    }

    /** Returns the account as the operator has named it. */
    @Override
    public String toString()
    {
        return String.valueOf(text);
    }
}
