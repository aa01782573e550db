package io.muster.match.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.match.json.JsonValue.Origin;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Parses JSON into values that know their place. It limits what is in memory at once: a whole document, or one element
 * of a streamed list.
 */
public final class JsonReader
{
    static final int CHARS_MAX = 8 << 20;
    private static final int VALUES_MAX = 100_000;
    private static final int DEPTH_MAX = 32;
    private static final int START_CHARS = 256;
    private static final Pattern PROPERTY = Pattern.compile("\\s*\"\\w+\"\\s*:");
    private static final JsonFactory LENIENT = JsonFactory.builder()
        .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
        .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(CHARS_MAX).build()).build();

    private final Origin origin;
    private final List<String> wrappers;
    /** Null if nothing is streamed. */
    private final Consumer<JsonValue> consumer;
    private JsonParser parser;
    private long startChars;
    private int values;

    private JsonReader(final Origin origin, final List<String> wrappers, final Consumer<JsonValue> consumer)
    {
        this.origin = origin;
        this.wrappers = wrappers;
        this.consumer = consumer;
    }

    /** Returns the only value of a text. */
    static JsonValue read(final Origin origin, final String text)
    {
        return new JsonReader(origin, List.of(), null).parse(new StringReader(text));
    }

    /**
     * Passes on the values of a file of any size, which may follow each other as in JSON Lines. The elements of a list
     * are passed on singly if only lists and wrappers surround the list. The value around them follows, with that list
     * empty.
     *
     * @param wrappers names of properties, in any spelling of {@link JsonValue#get}.
     * @throws CodedException if the file is not JSON, or a value is too large.
     */
    public static void stream(final Path file, final List<String> wrappers, final Notes notes,
        final Consumer<JsonValue> consumer)
    {
        final JsonReader reader = new JsonReader(new Origin(file.toString(), notes), wrappers, consumer);
        try (Reader text = new BufferedReader(TextFile.open(file, Long.MAX_VALUE, ErrorCode.JSON_MALFORMED)))
        {
            final CharBuffer start = CharBuffer.allocate(START_CHARS);
            text.mark(START_CHARS);
            text.read(start);
            text.reset();
            reader.parse(!lacksBraces(start.flip()) ? text :
                new StringReader("{" + TextFile.read(file, CHARS_MAX, ErrorCode.JSON_MALFORMED) + "\n}"));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception(file + ": " + ex.getMessage());
        }
    }

    /** True if a text starts with a property. PlayFab's documentation prints objects without their outer braces. */
    static boolean lacksBraces(final CharSequence text)
    {
        return PROPERTY.matcher(text).lookingAt();
    }

    /** Returns the last value of a text, and closes it. */
    private JsonValue parse(final Reader text)
    {
        try (JsonParser opened = LENIENT.createParser(text))
        {
            parser = opened;
            JsonValue value = null;
            while (parser.nextToken() != null)
            {
                require(value == null || consumer != null, "there is text after the end");
                value = read(null, "", 0, consumer != null);
                passOn(value);
            }
            if (value == null)
            {
                throw ErrorCode.JSON_MALFORMED.exception(origin.name() + " is empty");
            }
            return value;
        }
        catch (final JsonProcessingException ex)
        {
            throw malformed(ex.getLocation() == null ? parser.currentLocation() : ex.getLocation(), "not JSON: " +
                ex.getOriginalMessage().replaceAll("(?s) \\((start marker|for \\w+ starting).*|: enable `.*", "")
                .replaceAll(", from `.*`", ""));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception(origin.name() + ": " + ex.getMessage());
        }
    }

    private void passOn(final JsonValue value)
    {
        if (consumer != null)
        {
            consumer.accept(value);
            values = 0;
            startChars = parser.currentLocation().getCharOffset();
        }
    }

    private JsonValue read(final JsonValue parent, final Object key, final int depth, final boolean isStreamed)
        throws IOException
    {
        final JsonLocation location = parser.currentTokenLocation();
        require(depth <= DEPTH_MAX, "nested deeper than " + DEPTH_MAX + " levels");
        require(++values <= VALUES_MAX && location.getCharOffset() - startChars <= CHARS_MAX,
            "a rule set or a ticket has at most " + VALUES_MAX + " values and 8 MiB");
        final JsonValue value =
            new JsonValue(origin, parent, key, nodeOfToken(), location.getLineNr(), location.getColumnNr());
        while (value.node().isObject() && parser.nextToken() != JsonToken.END_OBJECT)
        {
            final String name = parser.currentName();
            parser.nextToken();
            value.add(read(value, name, depth + 1, isStreamed && parser.currentToken().isStructStart() &&
                JsonValue.find(name, wrappers) != null));
        }
        for (int i = 0; value.node().isArray() && parser.nextToken() != JsonToken.END_ARRAY; i++)
        {
            final JsonValue element = read(value, i, depth + 1, isStreamed);
            if (isStreamed)
            {
                passOn(element);
            }
            else
            {
                value.add(element);
            }
        }
        return value;
    }

    private JsonNode nodeOfToken() throws IOException
    {
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (parser.currentToken())
        {
            case START_OBJECT -> nodes.objectNode();
            case START_ARRAY -> nodes.arrayNode();
            case VALUE_STRING -> nodes.textNode(parser.getText());
            case VALUE_NUMBER_INT -> nodes.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> nodes.numberNode(parser.getDoubleValue());
            case VALUE_NULL -> nodes.nullNode();
            default -> nodes.booleanNode(parser.getBooleanValue());
        };
    }

    private void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw malformed(parser.currentTokenLocation(), sentence);
        }
    }

    private CodedException malformed(final JsonLocation location, final String sentence)
    {
        return ErrorCode.JSON_MALFORMED.exception(
            origin.name() + ":" + location.getLineNr() + ":" + location.getColumnNr() + ": " + sentence);
    }
}
