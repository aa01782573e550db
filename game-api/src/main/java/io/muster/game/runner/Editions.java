package io.muster.game.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the {@link io.muster.game.Edition} of a jar. Any thread may call the methods. */
public final class Editions
{
    /** The file of a jar that the compiler writes. Its first word is the number of the edition. */
    public static final String FILE = "META-INF/muster/edition";

    /** The file of a jar in which the compiler lists the top-level classes. The compiler of 0.4 has written none. */
    public static final String CLASSES = "META-INF/muster/classes";

    private static final ClassValue<Boolean> RECOMPILED = new ClassValue<>()
    {
        @Override
        protected Boolean computeValue(final Class<?> type)
        {
            return of(type) > 0 || linesOf(type.getClassLoader(), CLASSES).contains(type.getNestHost().getName());
        }
    };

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
        return file == null ? 0 : Integer.parseInt(textOf(file).strip().split(" ")[0]);
    }

    /** False for a class that 0.4 has compiled. Corrections must not change what it writes, or its replays differ. */
    static boolean isRecompiled(final Class<?> type)
    {
        return RECOMPILED.get(type);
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
