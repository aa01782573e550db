package io.muster.game.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the lists that the compiler writes into a jar. Any thread may call the methods. */
public final class JarIndex
{
    /** The file with the top-level classes. */
    public static final String CLASSES = "META-INF/muster/classes";

    private JarIndex()
    {
    }

    /** Returns the lines of all files with a name that a loader finds. */
    public static List<String> linesOf(final ClassLoader loader, final String name)
    {
        return loader == null ? List.of() : loader.resources(name).flatMap((it) -> textOf(it).lines()).toList();
    }

    private static String textOf(final URL file)
    {
        try
        {
            // A cached connection would keep the jar open after its version is unloaded.
            final URLConnection connection = file.openConnection();
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream())
            {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
