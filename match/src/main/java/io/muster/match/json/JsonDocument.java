package io.muster.match.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.muster.match.json.JsonValue.Origin;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A parsed JSON text, and the notes that its readers make. Comments, trailing commas and repeated keys occur in
 * published rule sets, so they are accepted with a note.
 */
public final class JsonDocument
{
    private static final JsonFactory STRICT = new JsonFactory();

    private final Notes notes = new Notes();
    private final JsonValue root;

    /**
     * @param source the name of the text in messages.
     * @throws CodedException if the text is not one JSON value.
     */
    public JsonDocument(final String source, final byte[] given)
    {
        this(source, TextFile.decode(source, given, ErrorCode.JSON_MALFORMED));
    }

    private JsonDocument(final String source, final String given)
    {
        final boolean lacksBraces = JsonReader.lacksBraces(given);
        final String text = lacksBraces ? "{" + given + "\n}" : given;
        root = JsonReader.read(new Origin(source, notes), text);
        if (lacksBraces)
        {
            root.note("the outer braces are missing; they were added");
        }
        if (!isStrict(text))
        {
            root.note("comments are not JSON, and neither are trailing commas; they were skipped");
        }
    }

    public static JsonDocument of(final String source, final String text)
    {
        return new JsonDocument(source, text);
    }

    /** Reads a file of up to 8 MiB. */
    public static JsonDocument of(final Path file)
    {
        return of(file.toString(), TextFile.read(file, JsonReader.CHARS_MAX, ErrorCode.JSON_MALFORMED));
    }

    private static boolean isStrict(final String text)
    {
        try (JsonParser parser = STRICT.createParser(text))
        {
            parser.nextToken();
            parser.skipChildren();
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    public JsonValue root()
    {
        return root;
    }

    /** Returns the notes so far. */
    public List<String> notes()
    {
        return notes.lines();
    }
}
