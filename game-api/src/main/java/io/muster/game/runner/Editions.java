package io.muster.game.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;

/** Reads the {@link io.muster.game.Edition} of a jar. Any thread may call the methods. */
public final class Editions
{
    /** The file of a jar that the compiler writes. Its first word is the number of the edition. */
    public static final String FILE = "META-INF/muster/edition";

    private static final ClassValue<Integer> BY_CLASS = new ClassValue<>()
    {
        @Override
        protected Integer computeValue(final Class<?> type)
        {
            return type.getClassLoader() == null ? 0 : of(type.getClassLoader());
        }
    };

    private Editions()
    {
    }

    /** Returns the edition of the project that has a class, or 0 if the project has no edition. */
    public static int of(final Class<?> type)
    {
        return BY_CLASS.get(type);
    }

    /** Returns the edition of the project that a loader reads, or 0 if the project has no edition. */
    public static int of(final ClassLoader loader)
    {
        final URL file = loader.getResource(FILE);
        if (file == null)
        {
            return 0;
        }
        try
        {
            // A cached connection would keep the jar open after its version is unloaded.
            final URLConnection connection = file.openConnection();
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream())
            {
                return Integer.parseInt(new String(in.readAllBytes(), StandardCharsets.UTF_8).strip().split(" ")[0]);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
