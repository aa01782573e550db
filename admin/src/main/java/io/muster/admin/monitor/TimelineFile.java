package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static io.muster.node.text.PlainJson.JSON;

/** The file of the timeline. Its errors are only logged, since operators need the console most when a disk is full. */
final class TimelineFile
{
    private final String name;
    private JsonNode written = MissingNode.getInstance();

    /** @param name empty if there is no file. */
    TimelineFile(final String name)
    {
        this.name = name;
    }

    /** Returns the content, or a missing node. */
    JsonNode read()
    {
        try
        {
            return name.isEmpty() || !Files.exists(Path.of(name)) ?
                MissingNode.getInstance() : JSON.readTree(Path.of(name).toFile());
        }
        catch (final IOException ex)
        {
            System.err.println("cannot read admin.timelineFile, so the timeline begins empty: " + ex);
            return MissingNode.getInstance();
        }
    }

    /** Replaces the content if it has changed. After an error, the next change is the next attempt. */
    void write(final JsonNode content)
    {
        if (name.isEmpty() || content.equals(written))
        {
            return;
        }
        written = content;
        try
        {
            DurableFiles.write(Path.of(name), content.toString());
        }
        catch (final IOException ex)
        {
            System.err.println("cannot write admin.timelineFile: " + ex);
        }
    }
}
