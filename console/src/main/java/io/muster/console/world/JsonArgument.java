package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;

import java.util.function.Supplier;

/** Reads JSON that an operator has typed. */
final class JsonArgument
{
    private JsonArgument()
    {
    }

    /** @throws CodedException OPTION_INVALID unless the text is one object. */
    static ObjectNode objectOf(final String subject, final String text)
    {
        return checked(() -> new JsonFile(subject, text).as(ObjectNode.class));
    }

    /** Does the same for the arguments of a call. A number such as 45.0 becomes 45, which fits every type of number. */
    static ObjectNode argumentsOf(final String text)
    {
        return checked(() -> new JsonFile("ARGUMENTS", text).asTree(ObjectNode.class));
    }

    private static <T> T checked(final Supplier<T> reader)
    {
        try
        {
            return reader.get();
        }
        catch (final CodedException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage().substring(ex.error().code().length() + 1), ex);
        }
    }
}
