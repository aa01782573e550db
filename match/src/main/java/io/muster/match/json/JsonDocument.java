package io.muster.match.json;

import io.muster.match.json.JsonValue.Origin;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.nio.file.Path;
import java.util.List;

/**
 * A parsed JSON text, and the notes that its readers make. Comments, trailing commas and repeated keys occur in
 * published rule sets, so they are accepted with a note.
 */
public final class JsonDocument
{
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
        root = JsonReader.readDocument(new Origin(source, notes), given);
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
