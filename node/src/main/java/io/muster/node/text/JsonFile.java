package io.muster.node.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A JSON file that people write. Comments and trailing commas are read. Text after the end and a repeated key would
 * lose a part of the file, so they are refused. Each error is CONFIG_MALFORMED, with file, line and cause.
 */
public final class JsonFile
{
    private static final int DEPTH_MAX = 32;
    private static final ObjectMapper MAPPER = JsonMapper.builder()
        .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
        .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
        .addModule(new SimpleModule().addDeserializer(int.class, new WholeNumbers()))
        .build();
    /** Strings and comments stay as they are. The groups are characters that come with a copy from a web page. */
    private static final Pattern PASTED = Pattern.compile(
        "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|(?:#|//).*|(?s:/\\*.*?(?:\\*/|\\z))" +
        "|([\\p{Zs}\\u200B&&[^ ]])|(['\\u2018-\\u201F\\u00AB\\u00BB])|(```)");

    private final Path file;
    private final String text;
    private final Map<String, Value> values = new LinkedHashMap<>();

    /**
     * A value of the file, or the start of an object or a list.
     *
     * @param pointer such as {@code /nodes/0/name}; empty for the outermost value.
     */
    public record Value(String pointer, JsonToken token, String text, int line)
    {
    }

    /** Checks the syntax of the text of a file. */
    public JsonFile(final Path file, final String given)
    {
        this.file = file;
        text = PASTED.matcher(given).replaceAll((match) -> withoutPasted(given, match));
        try (JsonParser parser = MAPPER.createParser(text))
        {
            readValues(parser);
        }
        catch (final JsonEOFException ex)
        {
            throw malformed(text.lines().count(), "the file ends too early; a closing brace or bracket is missing");
        }
        catch (final JsonProcessingException ex)
        {
            throw malformed(ex.getLocation() == null ? 1 : ex.getLocation().getLineNr(), "not JSON: " +
                ex.getOriginalMessage().replaceAll("(?s) \\((start marker|for \\w+ starting).*|[:,] \\w+ `.*", ""));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads a file through {@link TextFile}, whose errors are CONFIG_MISSING. */
    public static JsonFile read(final Path file, final int bytesMax)
    {
        return new JsonFile(file, TextFile.read(file, bytesMax, ErrorCode.CONFIG_MISSING));
    }

    private String withoutPasted(final String given, final MatchResult match)
    {
        if (match.group(2) != null || match.group(3) != null)
        {
            throw malformed(given.substring(0, match.end()).lines().count(), match.group(2) == null ?
                "a code fence of Markdown is not JSON; delete this line" :
                "single and typographic quotes do not enclose a text in JSON; replace them by \"");
        }
        return match.group(1) == null ? "$0" : " ";
    }

    private void readValues(final JsonParser parser) throws IOException
    {
        do
        {
            final JsonToken token = parser.nextToken();
            if (token == null)
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(file + " is empty");
            }
            final int line = parser.currentTokenLocation().getLineNr();
            if (parser.getParsingContext().getNestingDepth() > DEPTH_MAX)
            {
                throw malformed(line, "values are nested deeper than " + DEPTH_MAX + " levels");
            }
            if (token.isScalarValue() || token.isStructStart())
            {
                final String pointer = parser.getParsingContext().pathAsPointer().toString();
                final Value earlier = values.put(pointer, new Value(pointer, token, parser.getText(), line));
                if (earlier != null)
                {
                    throw malformed(line, nameOf(pointer) + " is given twice; see also line " + earlier.line);
                }
            }
        }
        while (!parser.getParsingContext().inRoot());
        requireEnd(parser);
    }

    private void requireEnd(final JsonParser parser) throws IOException
    {
        final String cause = "text follows the end of the JSON value; look for a brace or bracket that closes early";
        try
        {
            if (parser.nextToken() != null)
            {
                throw malformed(parser.currentTokenLocation().getLineNr(), cause);
            }
        }
        catch (final JsonProcessingException ex)
        {
            throw malformed(parser.currentLocation().getLineNr(), cause);
        }
    }

    /** Returns all values in the order of the file. */
    public Collection<Value> values()
    {
        return values.values();
    }

    /** Returns the contents as a record or an array, never {@code null}. An unknown key is refused. */
    public <T> T as(final Class<T> type)
    {
        try
        {
            final T contents = MAPPER.readValue(text, type);
            if (contents == null)
            {
                throw malformed("", "expected " + kindOf(type));
            }
            return contents;
        }
        catch (final JsonMappingException ex)
        {
            final String pointer = ex.getPath().stream()
                .map((step) -> "/" + (step.getFieldName() == null ? step.getIndex() : step.getFieldName()))
                .collect(Collectors.joining());
            throw malformed(pointer, causeOf(ex));
        }
        catch (final JsonProcessingException ex)
        {
            throw malformed(ex.getLocation().getLineNr(), "a number is too large");
        }
    }

    private static String causeOf(final JsonMappingException ex)
    {
        if (ex instanceof UnrecognizedPropertyException unknown)
        {
            return "there is no such key; the keys are " +
                unknown.getKnownPropertyIds().stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
        }
        return ex instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null ?
            "expected " + kindOf(mismatch.getTargetType()) : ex.getOriginalMessage();
    }

    private static String kindOf(final Class<?> type)
    {
        if (type.isArray() || Collection.class.isAssignableFrom(type))
        {
            return "a list in brackets";
        }
        if (type.isEnum())
        {
            return "one of " + MAPPER.valueToTree(type.getEnumConstants());
        }
        return type == String.class ? "a text in quotes" :
            type.isPrimitive() ? "a whole number" : "an object in braces";
    }

    /** Refuses the file unless an object has each component of a record. Only a number may be null, which is 0. */
    public void requireAll(final String pointer, final Class<? extends Record> type)
    {
        for (final RecordComponent component : type.getRecordComponents())
        {
            final Value value = values.get(pointer + "/" + component.getName());
            if (value == null || value.token == JsonToken.VALUE_NULL && !component.getType().isPrimitive())
            {
                throw malformed(pointer, "the key " + component.getName() + " is missing or null");
            }
        }
    }

    /** Returns the error for a value that the caller refuses. */
    public CodedException malformed(final String pointer, final String cause)
    {
        return ErrorCode.CONFIG_MALFORMED.exception(placeOf(pointer) + cause);
    }

    /** Returns the start of a message about a value, such as {@code hosts.json:3: nodes[1].id: }. */
    public String placeOf(final String pointer)
    {
        return file + ":" + values.getOrDefault(pointer, values.get("")).line + ": " +
            (pointer.isEmpty() ? "" : nameOf(pointer) + ": ");
    }

    private CodedException malformed(final long line, final String cause)
    {
        return ErrorCode.CONFIG_MALFORMED.exception(file + ":" + line + ": " + cause);
    }

    private static String nameOf(final String pointer)
    {
        return pointer.replaceAll("/(\\d+)(?=/|$)", "[$1]").replace('/', '.').replaceFirst("^\\.", "");
    }

    private static long parsed(final JsonParser parser, final ToLongFunction<String> form) throws IOException
    {
        try
        {
            return form.applyAsLong(parser.getText());
        }
        catch (final IllegalArgumentException ex)
        {
            throw JsonMappingException.from(parser, '"' + parser.getText() + "\" " + ex.getMessage());
        }
    }

    /** Reads a size such as {@code 65536} or {@code "64KiB"}, for a component that names this deserializer. */
    public static final class Sizes extends JsonDeserializer<Long>
    {
        @Override
        public Long deserialize(final JsonParser parser, final DeserializationContext context) throws IOException
        {
            return parsed(parser, UnitParser::bytes);
        }
    }

    /** Reads a number as a setting is read. Jackson would cut 20.007 to 20, and read an empty text as 0. */
    private static final class WholeNumbers extends JsonDeserializer<Integer>
    {
        @Override
        public Integer deserialize(final JsonParser parser, final DeserializationContext context) throws IOException
        {
            final long number = parsed(parser, UnitParser::wholeNumber);
            if (number != (int)number)
            {
                throw JsonMappingException.from(parser, parser.getText() + " is too large");
            }
            return (int)number;
        }

        @Override
        public Integer getNullValue(final DeserializationContext context)
        {
            return 0;
        }
    }
}
