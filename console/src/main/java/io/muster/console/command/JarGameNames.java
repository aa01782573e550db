package io.muster.console.command;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The names of the games in an author's jar. The console is not compiled against the game API, so it reflects. */
public final class JarGameNames
{
    private static final String GAME_TYPE = "io.muster.game.GameType";
    private static final String MISSING_CLASSES = "io.muster.game.jar.MissingClasses";

    private interface Naming
    {
        String of(Class<?> gameType, Object type) throws ReflectiveOperationException;
    }

    private JarGameNames()
    {
    }

    /**
     * Returns the names of the game types that a jar lists as services, as a game node finds them.
     *
     * @throws CodedException if the jar is missing, cannot be loaded, or has no game.
     */
    public static List<String> of(final Path jar)
    {
        return read(jar, (gameType, type) -> (String)gameType.getMethod("name").invoke(type));
    }

    /**
     * Returns the types of each game of {@link #of} as source code; an empty text for a game of bytes.
     *
     * @param language TypeScript or CSharp.
     */
    public static List<String> types(final Path jar, final String language)
    {
        return read(jar, (gameType, type) -> (String)Class.forName("io.muster.game.jar." + language + "Types")
            .getMethod("of", gameType).invoke(null, type));
    }

    /** Returns the source code that calls the services of a jar, or an empty text. */
    public static String serviceStubs(final Path jar, final String language)
    {
        try
        {
            return (String)Class.forName("io.muster.game.stub.ServiceStubs").getMethod("of", Path.class, String.class)
                .invoke(null, jar, language);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw ex.getCause() instanceof CodedException coded ? coded :
                ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex.getCause(), ex);
        }
    }

    /** Returns the classes that the games of a jar use, and that neither the jar nor a game node has. */
    static List<String> missingClasses(final Path jar)
    {
        final List<String> types = read(jar, (gameType, type) -> type.getClass().getName());
        try
        {
            final List<?> missing = (List<?>)Class.forName(MISSING_CLASSES).getMethod("of", Path.class, List.class)
                .invoke(null, jar, types);
            return missing.stream().map(String::valueOf).toList();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex.getCause(), ex);
        }
    }

    private static List<String> read(final Path jar, final Naming naming)
    {
        GameJarsOption.requireReadable(jar);
        final List<String> names = new ArrayList<>();
        try (URLClassLoader loader =
            new URLClassLoader(new URL[]{ jar.toUri().toURL() }, JarGameNames.class.getClassLoader()))
        {
            final Class<?> gameType = loader.loadClass(GAME_TYPE);
            for (final Object type : ServiceLoader.load(gameType, loader))
            {
                if (type.getClass().getClassLoader() == loader)
                {
                    names.add(naming.of(gameType, type));
                }
            }
        }
        catch (final IOException | ReflectiveOperationException | ServiceConfigurationError | LinkageError ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex +
                (ex.getCause() == null ? "" : ", caused by " + ex.getCause()), ex);
        }
        if (names.isEmpty())
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                jar + " cannot be used: it lists no game type in META-INF/services/" + GAME_TYPE);
        }
        return names;
    }
}
