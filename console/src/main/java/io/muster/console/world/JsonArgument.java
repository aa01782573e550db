package io.muster.console.world;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.json.JsonText;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;

import java.math.BigDecimal;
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
        final JsonFile json = checked(() -> new JsonFile("ARGUMENTS", text));
        final ObjectNode arguments = checked(() -> json.as(ObjectNode.class));
        json.values().stream()
            .filter((it) -> it.token() == JsonToken.VALUE_NUMBER_FLOAT && !JsonText.mayHaveThousands(it.text()))
            .forEach((it) -> makeWhole(arguments, JsonPointer.compile(it.pointer()), new BigDecimal(it.text())));
        return arguments;
    }

    private static void makeWhole(final ObjectNode root, final JsonPointer place, final BigDecimal number)
    {
        if (number.stripTrailingZeros().scale() > 0 || !DecimalNode.valueOf(number).canConvertToLong())
        {
            return;
        }
        if (root.at(place.head()) instanceof ArrayNode list)
        {
            list.set(place.last().getMatchingIndex(), number.longValueExact());
        }
        else
        {
            root.withObject(place.head()).put(place.last().getMatchingProperty(), number.longValueExact());
        }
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
