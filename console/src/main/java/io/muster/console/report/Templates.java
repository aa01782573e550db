package io.muster.console.report;

import com.samskivert.mustache.Mustache;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Fills the Mustache templates of pages and pictures. A value in double braces is escaped. */
public final class Templates
{
    private Templates()
    {
    }

    /**
     * Fills a template, which is a resource beside a class, as its partials are.
     *
     * @param model a map, or an object whose methods have the names of the template.
     */
    public static String fill(final Class<?> owner, final String name, final Object model)
    {
        return Mustache.compiler().emptyStringIsFalse(true)
            .withLoader((partial) -> new StringReader(text(owner, partial)))
            .compile(text(owner, name)).execute(model);
    }

    /** Returns a resource beside a class as text. */
    public static String text(final Class<?> owner, final String name)
    {
        return new String(bytes(owner, name), StandardCharsets.UTF_8);
    }

    /** Returns a resource beside a class. */
    public static byte[] bytes(final Class<?> owner, final String name)
    {
        try (InputStream in = owner.getResourceAsStream(name))
        {
            return in.readAllBytes();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Writes a picture or a page.
     *
     * @throws io.muster.node.error.CodedException FILE_UNWRITABLE.
     */
    public static void write(final Path file, final String content)
    {
        try
        {
            DurableFiles.write(file, content);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file);
        }
    }
}
