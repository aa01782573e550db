package io.muster.match.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A parsed JSON text with the place of each value, and the notes that its readers make. Comments, trailing commas and
 * repeated keys occur in published rule sets, so they are accepted with a note.
 */
public final class JsonDocument
{
    private static final int DEPTH_MAX = 32;
    private static final long FILE_BYTES_MAX = 64 << 20;
    private static final int START_BYTES = 128;
    private static final Pattern PROPERTY = Pattern.compile("\uFEFF?\\s*\"\\w+\"\\s*:");
    private static final JsonFactory STRICT = new JsonFactory();
    private static final JsonFactory LENIENT = JsonFactory.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS,
        JsonReadFeature.ALLOW_TRAILING_COMMA).build();

    private final Map<String, String> places = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final String source;
    private final JsonNode root;

    /**
     * @param source the name of the text in messages.
     * @throws CodedException if the text is not one JSON value.
     */
    public JsonDocument(final String source, final byte[] given)
    {
        this.source = source;
        final byte[] text = withBraces(given);
        try (JsonParser parser = LENIENT.createParser(text))
        {
            if (parser.nextToken() == null)
            {
                throw ErrorCode.JSON_MALFORMED.exception(source + " is empty");
            }
            root = read(parser, "", 0);
            if (parser.nextToken() != null)
            {
                throw ErrorCode.JSON_MALFORMED.exception(placeOf(parser) + ": there is text after the end");
            }
        }
        catch (final JsonProcessingException ex)
        {
            final String place = ex.getLocation() == null ? "" :
                ":" + ex.getLocation().getLineNr() + ":" + ex.getLocation().getColumnNr();
            throw ErrorCode.JSON_MALFORMED.exception(source + place + ": not JSON: " + ex.getOriginalMessage()
                .replaceAll("(?s) \\((start marker|for \\w+ starting).*|: enable `.*", ""));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception(source + ": " + ex.getMessage());
        }
        noteIfLenient(text);
    }

    /** PlayFab's documentation prints its queues without the outer braces. */
    private byte[] withBraces(final byte[] text)
    {
        final String start = new String(text, 0, Math.min(text.length, START_BYTES), StandardCharsets.UTF_8);
        if (!PROPERTY.matcher(start).lookingAt())
        {
            return text;
        }
        notes.add(source + ": the outer braces are missing; they were added");
        return ("{" + new String(text, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "") + "\n}")
            .getBytes(StandardCharsets.UTF_8);
    }

    public static JsonDocument of(final String source, final String text)
    {
        return new JsonDocument(source, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a file of up to 64 MiB in UTF-8 or UTF-16. */
    public static JsonDocument of(final Path file)
    {
        try
        {
            if (Files.size(file) > FILE_BYTES_MAX)
            {
                throw ErrorCode.JSON_MALFORMED.exception(file + " is larger than 64 MiB");
            }
            return new JsonDocument(file.toString(), Files.readAllBytes(file));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception("cannot read " + file +
                (Files.exists(file) ? "" : ": there is no such file"));
        }
    }

    private void noteIfLenient(final byte[] text)
    {
        try (JsonParser parser = STRICT.createParser(text))
        {
            parser.nextToken();
            parser.skipChildren();
        }
        catch (final IOException ex)
        {
            notes.add(source + ": comments are not JSON, and neither are trailing commas; they were skipped");
        }
    }

    private JsonNode read(final JsonParser parser, final String path, final int depth) throws IOException
    {
        if (depth > DEPTH_MAX)
        {
            throw ErrorCode.JSON_MALFORMED.exception(placeOf(parser) + ": nested deeper than " + DEPTH_MAX + " levels");
        }
        places.put(path, placeOf(parser));
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (parser.currentToken())
        {
            case START_OBJECT -> readObject(parser, path, depth);
            case START_ARRAY -> readArray(parser, path, depth);
            case VALUE_STRING -> nodes.textNode(parser.getText());
            case VALUE_NUMBER_INT -> nodes.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> nodes.numberNode(parser.getDoubleValue());
            case VALUE_NULL -> nodes.nullNode();
            default -> nodes.booleanNode(parser.getBooleanValue());
        };
    }

    private JsonNode readObject(final JsonParser parser, final String path, final int depth) throws IOException
    {
        final ObjectNode object = JsonNodeFactory.instance.objectNode();
        while (parser.nextToken() != JsonToken.END_OBJECT)
        {
            final String name = parser.currentName();
            parser.nextToken();
            if (object.replace(name, read(parser, pathOf(path, name), depth + 1)) != null)
            {
                notes.add(
                    describe(pathOf(path, name), "duplicate key; the last value counts, and the earlier one is lost"));
            }
        }
        return object;
    }

    private JsonNode readArray(final JsonParser parser, final String path, final int depth) throws IOException
    {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY)
        {
            array.add(read(parser, path + "[" + array.size() + "]", depth + 1));
        }
        return array;
    }

    private String placeOf(final JsonParser parser)
    {
        return source + ":" + parser.currentTokenLocation().getLineNr() + ":" + parser.currentTokenLocation()
            .getColumnNr();
    }

    static String pathOf(final String parent, final String name)
    {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    String describe(final String path, final String sentence)
    {
        final String parent = path.substring(0, Math.max(0, path.lastIndexOf('.')));
        return places.getOrDefault(path, places.getOrDefault(parent, source)) + ": " +
            (path.isEmpty() ? "" : path + ": ") + sentence;
    }

    public JsonValue root()
    {
        return new JsonValue(this, "", root);
    }

    /** Returns the remarks about everything that was accepted but may not be what its author meant. */
    public List<String> notes()
    {
        return notes;
    }
}
