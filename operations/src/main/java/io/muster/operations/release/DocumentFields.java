package io.muster.operations.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.release.ValueShape.ShapePart;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Sets fields of a document to what an operator has typed, so that the document's record can still read them. */
public final class DocumentFields
{
    private static final String VERSION = "$version";

    /** The records on the way to a field, for a record inside itself. */
    private final Map<String, ValueShape> records = new HashMap<>();
    private final ObjectNode document;
    private final List<Declared> declared;
    private final BiFunction<String, String, JsonNode> parser;

    /**
     * @param recordTexts from {@link VersionShapes#recordsOf}; empty for a document without a record.
     * @param parser      reads the JSON for a path, or throws a {@link CodedException}.
     */
    public DocumentFields(
        final ObjectNode document, final List<String> recordTexts, final BiFunction<String, String, JsonNode> parser)
    {
        this.document = document;
        declared = recordTexts.stream().map((it) -> ShapeHistory.read(it, Declared.class)).toList();
        this.parser = parser;
    }

    /** @param path with dots for nested objects. @throws CodedException OPTION_INVALID. */
    public void set(final String path, final String typed)
    {
        final String first = path.split("\\.", 2)[0];
        set(document, declared.stream().filter((it) -> it.version() == Math.max(1, document.path(VERSION).asInt()))
            .map(Declared::value).max(Comparator.comparing((it) -> it.part(first) != null)).orElse(null), path, typed);
    }

    /** A misspelt field would be stored and never read, so the field must be in the document or in its record. */
    private void set(final ObjectNode fields, final ValueShape shapeOrNull, final String path, final String typed)
    {
        final ValueShape shape = shapeOrNull == null ? null : resolved(shapeOrNull);
        final String name = fields.has(path) ? path : path.split("\\.", 2)[0];
        final ShapePart part = shape == null ? null : shape.part(name);
        final String key =
            part == null ? name : part.names().stream().filter(fields::has).findFirst().orElse(part.storedName());
        final ValueShape inner = part != null ? part.shape() : shape == null ? null : shape.element();
        if (!name.equals(path) && fields.get(key) instanceof ObjectNode nested)
        {
            set(nested, inner, path.substring(name.length() + 1), typed);
            return;
        }
        if (!name.equals(path) || part == null && !fields.has(key))
        {
            throw ErrorCode.OPTION_INVALID.exception("there is no field " + path + "; there are " +
                fields.propertyStream().map(Map.Entry::getKey).collect(Collectors.joining(", ")));
        }
        final JsonNode old = fields.path(key);
        // Without the shape of the document's version, the present value tells the type.
        final boolean isLikeOld = inner == null && !old.isNull() && (!declared.isEmpty() || document.has(VERSION));
        final JsonNode value = valueOf(path, typed,
            inner != null ? inner.type().matches("String|enum") : isLikeOld && old.isTextual());
        require(!isLikeOld || value.isNull() || value.getNodeType() == old.getNodeType(), path,
            "must have the type of its present value " + old);
        require(!name.equals(VERSION) || value.isInt(), path, "must be a whole number");
        if (inner != null)
        {
            check(path, value, inner, part);
        }
        fields.set(key, value);
    }

    /** A shell removes quotes, so a text needs none. */
    private JsonNode valueOf(final String path, final String typed, final boolean isText)
    {
        return isText && !typed.strip().matches("(?s)null|\".*\"") ? TextNode.valueOf(typed) :
            parser.apply(path, typed);
    }

    private ValueShape resolved(final ValueShape shape)
    {
        return shape.name() == null ? shape : records.computeIfAbsent(shape.name(), (name) -> shape);
    }

    /** @param limits the field that the value is, or is an element of; may be null. */
    private void check(final String path, final JsonNode value, final ValueShape given, final ShapePart limits)
    {
        if (value.isNull())
        {
            return;
        }
        final ValueShape shape = resolved(given);
        require(fits(value, shape), path, shape.type().equals(ValueShape.ENUM) ? "must be one of " +
            shape.parts().stream().map(ShapePart::name).toList() : "must have the type " + shape.type());
        if (limits != null && limits.min() != null && value.isNumber())
        {
            require(value.asDouble() >= limits.min() && value.asDouble() <= limits.max(), path,
                "must be from " + limits.min() + " to " + limits.max());
        }
        if (limits != null && limits.sizeMax() != null && shape.type().matches("String|List|Map"))
        {
            final int max = value.isTextual() && given != limits.shape() ? limits.textMax() : limits.sizeMax();
            require((value.isTextual() ? value.asText().getBytes(UTF_8).length : value.size()) <= max, path,
                "must have a size of at most " + max);
        }
        for (int i = 0; value.isArray() && i < value.size(); i++)
        {
            check(path + "[" + i + "]", value.get(i), shape.element(), limits);
        }
        value.forEachEntry((name, member) ->
        {
            final ShapePart part = shape.part(name);
            require(shape.key() != null ? fits(TextNode.valueOf(name), shape.key()) : part != null, path + "." + name,
                "is unknown");
            check(path + "." + name, member, part != null ? part.shape() : shape.element(),
                part != null ? part : limits);
        });
    }

    private static boolean fits(final JsonNode value, final ValueShape shape)
    {
        return switch (shape.type())
        {
            case "boolean" -> value.isBoolean();
            case "int" -> value.isIntegralNumber() && value.canConvertToInt();
            case "long" -> value.asText().matches("-?\\d+") && new BigInteger(value.asText()).bitLength() < Long.SIZE;
            case "float" -> value.isNumber() && Float.isFinite(value.floatValue());
            case "double" -> value.isNumber() && Double.isFinite(value.doubleValue());
            case "String" -> value.isTextual();
            case ValueShape.ENUM -> value.isTextual() && shape.part(value.asText()) != null;
            case "List" -> value.isArray();
            default -> value.isObject();
        };
    }

    private static void require(final boolean condition, final String path, final String rule)
    {
        if (!condition)
        {
            throw ErrorCode.OPTION_INVALID.exception(path + " " + rule + "; nothing was changed");
        }
    }
}
