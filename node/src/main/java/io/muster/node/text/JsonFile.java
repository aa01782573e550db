package io.muster.node.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.json.JsonException;
import io.muster.game.json.JsonText;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * A JSON file that people write, in the spellings of {@link JsonText}. A repeated key would lose a part of the file, so
 * it is refused. Each error is CONFIG_MALFORMED, with file, line and cause.
 */
public final class JsonFile
{
    private static final ObjectMapper MAPPER = JsonMapper.builder().addModule(new SimpleModule()
        .addDeserializer(int.class, new WholeNumbers(0)).addDeserializer(Integer.class, new WholeNumbers(null)))
        .build();

    private final String file;
    /** The text as plain JSON for the mapper. Unlike a tree it keeps the digits of a number such as 30.000. */
    private final StringBuilder plain = new StringBuilder();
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
        this(file.toString(), given);
    }

    /** Checks the syntax of a text. @param file names the text in messages. */
    public JsonFile(final String file, final String given)
    {
        this.file = file;
        try
        {
            final JsonText text = JsonText.of(file, given);
            if (text.token().isEmpty())
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(file + " is empty");
            }
            read(text, "");
            text.requireEnd();
        }
        catch (final JsonException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(ex.getMessage(), ex);
        }
    }

    /** Reads a file through {@link TextFile}, whose errors are CONFIG_MISSING. */
    public static JsonFile read(final Path file, final int bytesMax)
    {
        return new JsonFile(file, TextFile.read(file, bytesMax, ErrorCode.CONFIG_MISSING));
    }

    private void read(final JsonText text, final String pointer)
    {
        final Value value = new Value(
            pointer, nodeOf(text).asToken(), text.string() == null ? text.token() : text.string(), text.line());
        final Value earlier = values.put(pointer, value);
        if (earlier != null)
        {
            throw text.error(value.line, nameOf(pointer) + " is given twice; see also line " + earlier.line);
        }
        plain.append(text.string() == null ? text.token() : JsonText.quoted(text.string()));
        if (text.readList((index) -> readElement(text, "", pointer + "/" + index)))
        {
            plain.append(']');
        }
        else if (text.readObject((name, line) -> readElement(
            text, JsonText.quoted(name) + ":", pointer + "/" + name.replace("~", "~0").replace("/", "~1"))))
        {
            plain.append('}');
        }
        else
        {
            text.next();
        }
    }

    private void readElement(final JsonText text, final String label, final String pointer)
    {
        if (pointer.equals("/" + JsonText.SCHEMA) && text.string() != null)
        {
            text.next();
            return;
        }
        plain.append("[{".indexOf(plain.charAt(plain.length() - 1)) < 0 ? "," : "").append(label);
        read(text, pointer);
    }

    /** Returns the value of the present token, or an empty object or list at its start. */
    public static JsonNode nodeOf(final JsonText text)
    {
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        return text.string() != null ? nodes.textNode(text.string()) : switch (text.token())
        {
            case "{" -> nodes.objectNode();
            case "[" -> nodes.arrayNode();
            case "null" -> nodes.nullNode();
            case "true", "false" -> nodes.booleanNode(text.token().equals("true"));
            default -> text.number().chars().allMatch((c) -> c == '-' || Character.isDigit(c)) ?
                nodes.numberNode(new BigInteger(text.token())) : nodes.numberNode(Double.parseDouble(text.token()));
        };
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
            final T contents = MAPPER.readValue(plain.toString(), type);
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
            throw malformed("", "a number or a name is too large");
        }
    }

    /**
     * Does the same for a tree whose reader is another process. A number such as 45.0 becomes 45, which fits every type
     * of number. A number such as 1.000 keeps its digits, so that nobody takes it for a whole number later.
     */
    public <T extends JsonNode> T asTree(final Class<T> type)
    {
        final T tree = as(type);
        for (final Value value : values.values())
        {
            if (value.token == JsonToken.VALUE_NUMBER_FLOAT && !value.pointer.isEmpty())
            {
                final DecimalNode number = DecimalNode.valueOf(new BigDecimal(value.text));
                if (JsonText.mayHaveThousands(value.text))
                {
                    set(tree, JsonPointer.compile(value.pointer), number);
                }
                else if (number.canConvertToExactIntegral() && number.canConvertToLong())
                {
                    set(tree, JsonPointer.compile(value.pointer), number.canConvertToInt() ?
                        IntNode.valueOf(number.intValue()) : LongNode.valueOf(number.longValue()));
                }
            }
        }
        return tree;
    }

    private static void set(final JsonNode tree, final JsonPointer place, final JsonNode value)
    {
        if (tree.at(place.head()) instanceof ArrayNode list)
        {
            list.set(place.last().getMatchingIndex(), value);
        }
        else
        {
            ((ObjectNode)tree.at(place.head())).set(place.last().getMatchingProperty(), value);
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
            type == boolean.class || type == Boolean.class ? "true or false" :
            type.isPrimitive() || Number.class.isAssignableFrom(type) ? "a whole number" : "an object in braces";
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
        private final Integer ofNull;

        WholeNumbers(final Integer ofNull)
        {
            this.ofNull = ofNull;
        }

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
            return ofNull;
        }
    }
}
