package io.muster.match.json;

import io.muster.game.json.JsonException;
import io.muster.game.json.JsonText;
import io.muster.match.json.JsonValue.Origin;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Turns a {@link JsonText} into values that know their place. It limits what is in memory at once: a whole document, or
 * one element of a streamed list.
 */
public final class JsonReader
{
    static final int CHARS_MAX = 8 << 20;
    private static final int VALUES_MAX = 100_000;
    private static final int START_CHARS = 256;
    private static final Pattern PROPERTY = Pattern.compile("\\s*\"\\w+\"\\s*:");

    private final Origin origin;
    private final List<String> wrappers;
    /** Null if nothing is streamed. */
    private final Consumer<JsonValue> consumer;
    private JsonText text;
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

    /** Does the same for a whole document, with a note about each spelling that other programs would refuse. */
    static JsonValue readDocument(final Origin origin, final String text)
    {
        final JsonReader reader = new JsonReader(origin, List.of(), null);
        final JsonValue root = reader.parse(new StringReader(lacksBraces(text) ? "{" + text + "\n}" : text));
        if (lacksBraces(text))
        {
            root.note("the outer braces are missing; they were added");
        }
        if (reader.text.hasExtras())
        {
            root.note("comments are not JSON, and neither are trailing commas; they were skipped");
        }
        return root;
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
        try (Reader text = TextFile.open(file))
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
            throw TextFile.refusalOf(file, ex, ErrorCode.JSON_MALFORMED);
        }
        catch (final UncheckedIOException ex)
        {
            throw TextFile.refusalOf(file, ex.getCause(), ErrorCode.JSON_MALFORMED);
        }
    }

    /** True if a text starts with a property. PlayFab's documentation prints objects without their outer braces. */
    private static boolean lacksBraces(final CharSequence text)
    {
        return PROPERTY.matcher(text).lookingAt();
    }

    /** Returns the last value of a text. */
    private JsonValue parse(final Reader source)
    {
        try
        {
            text = JsonText.of(origin.name(), source);
            if (text.token().isEmpty())
            {
                throw ErrorCode.JSON_MALFORMED.exception(origin.name() + " is empty");
            }
            JsonValue value;
            do
            {
                value = read(null, "", consumer != null);
                passOn(value);
            }
            while (consumer != null && !text.token().isEmpty());
            text.requireEnd();
            return value;
        }
        catch (final JsonException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception(
                origin.name() + ":" + ex.line + ":" + ex.column + ": " + ex.problem);
        }
    }

    private void passOn(final JsonValue value)
    {
        if (consumer != null)
        {
            consumer.accept(value);
            values = 0;
            startChars = text.offset();
        }
    }

    private JsonValue read(final JsonValue parent, final Object key, final boolean isStreamed)
    {
        if (++values > VALUES_MAX || text.offset() - startChars > CHARS_MAX)
        {
            throw text.error(text.line(), "a rule set or a ticket has at most " + VALUES_MAX + " values and 8 MiB");
        }
        final JsonValue value = new JsonValue(origin, parent, key, JsonFile.nodeOf(text), text.line(), text.column());
        final Consumer<JsonValue> onElement = isStreamed ? this::passOn : value::add;
        final boolean isObject = text.readObject((name, line) ->
        {
            final JsonValue member = read(value, name, isStreamed && JsonValue.find(name, wrappers) != null);
            if (parent != null || !name.equals(JsonText.SCHEMA))
            {
                value.add(member);
            }
        });
        if (!isObject && !text.readList((index) -> onElement.accept(read(value, index, isStreamed))))
        {
            text.next();
        }
        return value;
    }
}
