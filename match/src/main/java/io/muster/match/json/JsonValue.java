package io.muster.match.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SpellingSuggestion;
import io.muster.node.text.TextFile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * A JSON value with its place, which may be absent. Each method throws a {@link CodedException} with that place if the
 * value has another type.
 */
public final class JsonValue
{
    /** The note about a key that an object has twice. */
    public static final String REPEATED = "duplicate key; the last value counts, and the earlier one is lost";

    private final Origin origin;
    private final JsonValue parent;
    /** The name or the index in the parent. */
    private final Object key;
    private final JsonNode node;
    /** 0 if the value is not in the text. */
    private final int line;
    private final int column;
    /** The parsed properties or elements by their keys. */
    private Map<Object, JsonValue> children = Map.of();

    /** A text: its name in messages, and the notes about it. */
    record Origin(String name, Notes notes)
    {
    }

    JsonValue(final Origin origin, final JsonValue parent, final Object key, final JsonNode node, final int line,
        final int column)
    {
        this.origin = origin;
        this.parent = parent;
        this.key = key;
        this.node = node;
        this.line = line;
        this.column = column;
    }

    /** Adds a property or an element while the text is parsed. */
    void add(final JsonValue child)
    {
        children = children.isEmpty() ? new HashMap<>() : children;
        if (children.put(child.key, child) != null)
        {
            child.note(REPEATED);
        }
        if (node instanceof ObjectNode object)
        {
            object.set((String)child.key, child.node);
        }
        else
        {
            ((ArrayNode)node).add(child.node);
        }
    }

    /**
     * Removes each property that is an empty object, at any depth. Serializers write one for a part that is not set.
     *
     * @param isMeant true for an object and the name of its property, if the property stays although it is empty.
     */
    public JsonValue withoutEmptyObjects(final BiPredicate<JsonValue, String> isMeant)
    {
        for (final JsonValue child : List.copyOf(children.values()))
        {
            child.withoutEmptyObjects(isMeant);
            if (child.key instanceof String name && child.node.isObject() &&
                child.node.valueStream().allMatch(JsonNode::isNull) && !isMeant.test(this, name))
            {
                children.remove(name);
                ((ObjectNode)node).remove(name);
            }
        }

        return this;
    }

    /** True if this value is a property with one of some names, in any spelling of {@link #get}. */
    public boolean isNamed(final String... names)
    {
        return key instanceof String name && find(name, List.of(names)) != null;
    }

    /** Returns a value that was made from this one. Messages call it by a name, and have no line for it. */
    public JsonValue derived(final String name, final JsonNode result)
    {
        return new JsonValue(origin, null, name, result, 0, 0);
    }

    /** Returns the JSON in a string that has an object or a list, as APIs embed it. Returns this for other values. */
    public JsonValue unquoted()
    {
        final String text = node.isTextual() ? TextFile.strip(text()) : "";
        return text.startsWith("{") || text.startsWith("[") ?
            JsonReader.read(new Origin(place(), origin.notes), text) : this;
    }

    public JsonNode node()
    {
        return node;
    }

    public boolean isPresent()
    {
        return !node.isMissingNode() && !node.isNull();
    }

    /** True if {@link #get} finds a property that is not null. */
    public boolean has(final String name)
    {
        return node.hasNonNull(spellingOf(name));
    }

    /**
     * Returns a property of an object. The clients of one API write {@code TicketId}, {@code ticketId} or
     * {@code ticket_id}. So if no property has exactly this name, case and underscores do not matter.
     */
    public JsonValue get(final String name)
    {
        expect(!isPresent() || node.isObject(), "an object");
        final String spelling = spellingOf(name);
        return child(spelling, node.path(spelling));
    }

    /** Returns the first of some properties that is present, or else an absent value. */
    public JsonValue firstOf(final List<String> names)
    {
        for (final String name : names)
        {
            if (has(name))
            {
                return get(name);
            }
        }
        return get(names.get(0));
    }

    private JsonValue child(final Object childKey, final JsonNode childNode)
    {
        final JsonValue parsed = children.get(childKey);
        return parsed != null ? parsed : new JsonValue(origin, this, childKey, childNode, line, column);
    }

    private String spellingOf(final String name)
    {
        final String found = node.has(name) ? name : find(name, node::fieldNames);
        return found == null ? name : found;
    }

    /** Returns the candidate that differs from a name only in case and underscores, or null. */
    static String find(final String name, final Iterable<String> candidates)
    {
        final String letters = name.replace("_", "");
        for (final String candidate : candidates)
        {
            if (letters.equalsIgnoreCase(candidate.replace("_", "")))
            {
                return candidate;
            }
        }
        return null;
    }

    /** Returns the names of the properties; none if the object is absent. */
    public List<String> names()
    {
        expect(!isPresent() || node.isObject(), "an object");
        final List<String> names = new ArrayList<>();
        node.fieldNames().forEachRemaining(names::add);
        return names;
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
            if (!allowed.contains(name))
            {
                throw unknown(name, allowed);
            }
        }
        return this;
    }

    /** Rejects other properties as {@link #allow} does, but accepts each in one of the spellings of {@link #get}. */
    public JsonValue allowFields(final String known)
    {
        final List<String> allowed = List.of(known.split(" "));
        final List<String> names = names();
        for (final String name : names)
        {
            if (find(name, allowed) == null)
            {
                throw unknown(name, allowed);
            }
            if (!name.equals(find(name, names)))
            {
                throw error("has both " + find(name, names) + " and " + name);
            }
        }
        return this;
    }

    private CodedException unknown(final String name, final List<String> allowed)
    {
        final String similar = SpellingSuggestion.find(name, allowed);
        return get(name).error("unknown property; " + (similar == null ?
            "here are allowed: " + String.join(", ", new LinkedHashSet<>(allowed)) : "did you mean " + similar + "?"));
    }

    /** Notes all other properties. This suits the reply of an API, which gets new properties over time. */
    public JsonValue noteOthers(final String known)
    {
        final List<String> expected = List.of(known.split(" "));
        names().stream().filter((name) -> find(name, expected) == null).forEach((name) -> get(name).note("not used"));
        return this;
    }

    /** Returns the elements of a list; none if it is absent. A single value counts as a list of one. */
    public List<JsonValue> list()
    {
        if (!node.isArray())
        {
            return isPresent() ? List.of(this) : List.of();
        }
        return IntStream.range(0, node.size()).mapToObj((i) -> child(i, node.get(i))).toList();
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

    /** Returns a string, or the digits of a whole number, since ids are written in both ways. */
    public String id()
    {
        return node.isIntegralNumber() ? node.asText() : text();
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
        if (!holds)
        {
            throw error((isPresent() ? "must be " : "is missing; it must be ") + expected);
        }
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
        return ErrorCode.RULES_INVALID.exception(place() + ": " + sentence);
    }

    /** Rejects a rule set that is well formed but can never make a match. */
    public void requirePossible(final boolean holds, final String reason)
    {
        if (!holds)
        {
            throw ErrorCode.RULES_UNSATISFIABLE.exception(place() + ": no match is possible: " + reason);
        }
    }

    public void note(final String sentence)
    {
        origin.notes.add(this, sentence);
    }

    /** Returns the name of the text, the line, the column and the path. */
    public String place()
    {
        final String path = path();
        return origin.name + (line == 0 ? "" : ":" + line + ":" + column) + (path.isEmpty() ? "" : ": " + path);
    }

    private String path()
    {
        final String above = parent == null ? "" : parent.path();
        return key instanceof Integer ? above + "[" + key + "]" : above.isEmpty() ? (String)key : above + "." + key;
    }
}
