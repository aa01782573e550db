package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.world.WorldCall;
import picocli.CommandLine.Option;

/** The key by which a repetition of a command is applied once. */
final class KeyOption
{
    @Option(names = "--key", paramLabel = "KEY", description = "8 to 100 characters; a repetition with the same" +
        " key changes nothing (default: a new key)")
    private String givenKey;

    /** @throws CodedException OPTION_INVALID. */
    void check()
    {
        if (givenKey != null && !givenKey.matches("[!-~]{8,100}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("--key has 8 to 100 characters of ASCII, without spaces");
        }
    }

    /** The operator needs the key to repeat a request whose result is not known. */
    JsonNode send(final WorldOptions options, final WorldCall call, final ObjectNode request)
    {
        check();
        final String key = givenKey == null ? WorldOptions.newKey() : givenKey;
        try
        {
            return options.call(call, request, key);
        }
        catch (final CodedException ex)
        {
            final boolean isKnown = ex.error().exitStatus() == ErrorCode.OPTION_INVALID.exitStatus() ||
                ex.error().exitStatus() == ErrorCode.KEY_REUSED.exitStatus();
            throw isKnown ? ex : ex.error().exception(ex.getMessage().substring(ex.error().code().length() + 1) +
                "; repeat the command with --key " + key, ex);
        }
    }
}
