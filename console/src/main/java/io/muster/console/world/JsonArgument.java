package io.muster.console.world;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;

/** Reads JSON that an operator has typed. */
final class JsonArgument
{
    private JsonArgument()
    {
    }

    /** @throws CodedException OPTION_INVALID unless the text is one object. */
    static ObjectNode objectOf(final String subject, final String text)
    {
        try
        {
            if (new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(text) instanceof ObjectNode object)
            {
                return object;
            }
            throw ErrorCode.OPTION_INVALID.exception(subject + " must be a JSON object in { }");
        }
        catch (final JsonProcessingException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(subject + " is not JSON: " + ex.getOriginalMessage(), ex);
        }
    }
}
