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
                    names.add((String)gameType.getMethod("name").invoke(type));
                }
            }
        }
        catch (final IOException | ReflectiveOperationException | ServiceConfigurationError | LinkageError ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex, ex);
        }
        if (names.isEmpty())
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                jar + " cannot be used: it lists no game type in META-INF/services/" + GAME_TYPE);
        }
        return names;
    }
}
