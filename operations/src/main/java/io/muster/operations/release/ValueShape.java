package io.muster.operations.release;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * The type of a JSON value. The store keeps shapes as JSON, so the names of the components never change.
 *
 * @param type        a constant of this class, a primitive type, {@code String}, {@code List} or {@code Map}.
 * @param name        the binary name of a record.
 * @param parts       the fields of a record, or the constants of an enum.
 * @param key         of a map, or null.
 * @param element     of a list or a map, or null.
 * @param hasDefaults true for a record with a method {@code initial}.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
record ValueShape(
    String type,
    String name,
    List<ShapePart> parts,
    ValueShape key,
    ValueShape element,
    boolean mayLack,
    boolean hasDefaults)
{
    static final String RECORD = "record";
    static final String ENUM = "enum";
    /** A record inside itself. Its fields are those of the enclosing record with the same name. */
    static final String RECURSION = "recursion";

    /**
     * A field, a parameter or a constant. A limit is null without {@code @Range} or {@code @Max}.
     *
     * @param names the oldest first, and the present name last.
     * @param shape null for a constant.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ShapePart(List<String> names, ValueShape shape, Integer min, Integer max, Integer sizeMax, Integer textMax)
    {
        String name()
        {
            return names.get(names.size() - 1);
        }

        String storedName()
        {
            return names.get(0);
        }
    }

    ValueShape
    {
        parts = parts == null ? List.of() : parts;
    }

    static ValueShape of(final String type, final List<ShapePart> parts)
    {
        return new ValueShape(type, null, parts, null, null, false, false);
    }

    /** Returns the shape of an {@code Optional} of this shape. */
    ValueShape optional()
    {
        return new ValueShape(type, name, parts, key, element, true, hasDefaults);
    }

    /** Returns the part with a present or a former name, or null. */
    ShapePart part(final String anyName)
    {
        return parts.stream().filter((it) -> it.names.contains(anyName)).findFirst().orElse(null);
    }

    /** Returns a path, and the paths of all fields below it by their stored names. */
    Stream<String> paths(final String path)
    {
        return element != null ? element.paths(path + "[]") : Stream.concat(Stream.of(path), parts.stream()
            .filter((it) -> it.shape != null).flatMap((it) -> it.shape.paths(path + "." + it.storedName())));
    }

    /** Returns the constants in a value that this shape lacks. */
    Stream<String> unknownConstantsIn(final JsonNode value)
    {
        if (type.equals(ENUM))
        {
            return Stream.ofNullable(value.textValue()).filter((it) -> part(it) == null);
        }
        return Stream.concat(value.propertyStream().flatMap((it) ->
            key != null ? key.unknownConstantsIn(TextNode.valueOf(it.getKey())) :
            Stream.ofNullable(part(it.getKey())).flatMap((field) -> field.shape.unknownConstantsIn(it.getValue()))),
            element == null ? Stream.empty() : value.valueStream().flatMap(element::unknownConstantsIn));
    }

    /** True if a value of this shape may be or contain a value of a type. */
    boolean contains(final String wanted)
    {
        return type.equals(wanted) || element != null && element.contains(wanted) ||
            parts.stream().anyMatch((it) -> it.shape != null && it.shape.contains(wanted));
    }
}
