package io.muster.game.typed.processor;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.StandardLocation;

/** A text file beside the compiled classes. The methods throw a {@link Mistake} if the disk fails. */
record OutputFile(ProcessingEnvironment environment, String name)
{
    /** Returns the lines that an earlier build has left. */
    List<String> lines()
    {
        try
        {
            return exists() ? Files.readAllLines(Path.of(uri())) : List.of();
        }
        catch (final IOException ex)
        {
            throw new Mistake(null, "cannot read " + name + ": " + ex);
        }
    }

    /** Replaces the file, or deletes it if there are no lines. */
    void write(final Collection<String> lines)
    {
        try
        {
            if (exists())
            {
                Files.delete(Path.of(uri()));
            }
            if (!lines.isEmpty())
            {
                try (OutputStream out =
                    environment.getFiler().createResource(StandardLocation.CLASS_OUTPUT, "", name).openOutputStream())
                {
                    out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        catch (final IOException ex)
        {
            throw new Mistake(null, "cannot write " + name + ": " + ex);
        }
    }

    /** A compiler may keep its output in memory. */
    private boolean exists() throws IOException
    {
        return "file".equals(uri().getScheme()) && Files.exists(Path.of(uri()));
    }

    private URI uri() throws IOException
    {
        return environment.getFiler().getResource(StandardLocation.CLASS_OUTPUT, "", name).toUri();
    }
}
