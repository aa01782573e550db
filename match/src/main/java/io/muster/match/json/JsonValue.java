package io.muster.match.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value of a {@link JsonDocument}, which may be absent. Each method throws a {@link CodedException} with its place if
 * it has another type.
 */
public record JsonValue(JsonDocument document, String path, JsonNode node)
{
    public boolean isPresent()
    {
        return !node.isMissingNode() && !node.isNull();
    }

    public boolean has(final String name)
    {
        return node.hasNonNull(name);
    }

    /** Returns a property of an object. */
    public JsonValue get(final String name)
    {
        expect(!isPresent() || node.isObject(), "an object");
        return new JsonValue(document, JsonDocument.pathOf(path, name), node.path(name));
    }

    /** Returns the names of the properties; none if the object is absent. */
    public List<String> names()
    {
        expect(!isPresent() || node.isObject(), "an object");
        return node.properties().stream().map(Map.Entry::getKey).toList();
    }

    /**
     * Rejects all other properties, so that none is ignored.
     *
     * @param known names, separated by spaces.
     */
    public JsonValue allow(final String known)
    {
        final List<String> allowed = List.of(known.split(" "));
        for (final String name : names())
        {
            get(name).require(allowed.contains(name),
                "unknown property; here are allowed: " + String.join(", ", allowed));
        }
        return this;
    }

    /** Returns a field of a Protocol Buffers message, whose name may be in camelCase or in snake_case. */
    public JsonValue field(final String camelCase)
    {
        final String snakeCase = snakeCaseOf(camelCase);
        require(!has(camelCase) || !has(snakeCase) || camelCase.equals(snakeCase),
            "has both " + camelCase + " and " + snakeCase);
        return get(has(snakeCase) ? snakeCase : camelCase);
    }

    /** Rejects other properties as {@link #allow} does, but accepts both spellings of {@link #field}. */
    public JsonValue allowFields(final String known)
    {
        return allow(Stream.of((known + " " + snakeCaseOf(known)).split(" ")).distinct()
            .collect(Collectors.joining(" ")));
    }

    private static String snakeCaseOf(final String camelCase)
    {
        return camelCase.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }

    /** Returns the elements of a list; none if it is absent. A single value counts as a list of one. */
    public List<JsonValue> list()
    {
        if (!node.isArray())
        {
            return isPresent() ? List.of(this) : List.of();
        }
        return IntStream.range(0, node.size())
            .mapToObj((i) -> new JsonValue(document, path + "[" + i + "]", node.get(i))).toList();
    }

    public String text()
    {
        expect(node.isTextual(), "a string");
        return node.textValue();
    }

    public String text(final String absent)
    {
        return isPresent() ? text() : absent;
    }

    /**
     * Returns one of some words.
     *
     * @param words separated by spaces.
     */
    public String word(final String words)
    {
        expect(node.isTextual() && List.of(words.split(" ")).contains(text()), "one of " + words.replace(" ", ", "));
        return text();
    }

    /** Returns one of some words, or the first of them if the value is absent. */
    public String wordOrFirst(final String words)
    {
        return isPresent() ? word(words) : words.split(" ")[0];
    }

    /** True for a number, and for a string that contains one. */
    public boolean isNumeric()
    {
        return node.isNumber() || node.isTextual() && text().matches("-?[0-9]+(\\.[0-9]+)?");
    }

    public double number()
    {
        expect(isNumeric() && Double.isFinite(node.asDouble()), "a number");
        if (node.isTextual())
        {
            note("a number is given as a string");
        }
        return node.asDouble();
    }

    public double number(final double absent)
    {
        return isPresent() ? number() : absent;
    }

    public int integer(final int min, final int max)
    {
        final double value = number();
        expect(value == Math.rint(value) && value >= min && value <= max, "a whole number from " + min + " to " + max);
        return (int)value;
    }

    public int integer(final int absent, final int min, final int max)
    {
        return isPresent() ? integer(min, max) : absent;
    }

    /** Converts seconds, up to a day, to milliseconds. */
    public int secondsAsMs()
    {
        final double seconds = number();
        expect(seconds >= 0 && seconds <= TimeUnit.DAYS.toSeconds(1), "0 to 86400 seconds");
        return (int)Math.round(seconds * 1_000);
    }

    /** Returns false if the value is absent. */
    public boolean flag()
    {
        expect(!isPresent() || node.isBoolean(), "true or false");
        return node.asBoolean();
    }

    private void expect(final boolean holds, final String expected)
    {
        require(holds, (isPresent() ? "must be " : "is missing; it must be ") + expected);
    }

    public void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw error(sentence);
        }
    }

    public CodedException error(final String sentence)
    {
        return ErrorCode.RULES_INVALID.exception(document.describe(path, sentence));
    }

    /** Rejects a rule set that is well formed but can never make a match. */
    public void requirePossible(final boolean holds, final String reason)
    {
        if (!holds)
        {
            throw ErrorCode.RULES_UNSATISFIABLE.exception(document.describe(path, "no match is possible: " + reason));
        }
    }

    public void note(final String sentence)
    {
        document.notes().add(document.describe(path, sentence));
    }
}
