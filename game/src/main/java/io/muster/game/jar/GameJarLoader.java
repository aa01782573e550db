package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.engine.EngineFile;
import io.muster.game.engine.EngineType;
import io.muster.game.guard.StepStopped;
import io.muster.game.runner.ConfigFiles;
import io.muster.game.runner.ContextLoaders;
import io.muster.game.runner.GameTypeValidator;
import io.muster.game.typed.TypedGameType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Loads a version of a jar. Its class loader reads a private copy, so that the file may be overwritten. */
final class GameJarLoader
{
    private GameJarLoader()
    {
    }

    /**
     * Loads the game types that a jar lists in {@code META-INF/services/io.muster.game.GameType}.
     *
     * @param subject names the jar in messages.
     * @param isNew   as for {@link JarVersion#copyOf}.
     * @throws CodedException GAME_JAR_UNUSABLE.
     */
    static List<GameType> load(final Path jar, final String subject, final boolean isNew)
    {
        try
        {
            return typesIn(JarVersion.copyOf(jar, isNew), subject);
        }
        catch (final CodedException ex)
        {
            throw ex;
        }
        catch (final IOException | ServiceConfigurationError | LinkageError | RuntimeException | StepStopped ex)
        {
            final String cause = ex instanceof IllegalArgumentException ? ex.getMessage() :
                ex + (ex.getCause() == null ? "" : ", caused by " + ex.getCause());
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(subject + " cannot be used: " + cause, ex);
        }
    }

    /** Loads the game types of a class path, after checking the jars that they come from. */
    static List<GameType> onClassPath(final ClassLoader loader)
    {
        final List<ServiceLoader.Provider<GameType>> providers =
            ServiceLoader.load(GameType.class, loader).stream().toList();
        providers.stream().map((it) -> it.type().getProtectionDomain().getCodeSource().getLocation().toString())
            .distinct().map((location) -> Path.of(URI.create(location))).filter(Files::isRegularFile)
            .forEach((jar) -> LinkCheck.check(jar.toString(), jar.toFile(), loader));
        return providers.stream().map(ServiceLoader.Provider::get).toList();
    }

    private static List<GameType> typesIn(final JarVersion loader, final String subject)
    {
        List<GameType> types = null;
        try
        {
            LinkCheck.check(subject, loader.file().toFile(), loader);
            types = ContextLoaders.call(loader, () -> typesOf(loader));
            return types;
        }
        finally
        {
            if (types == null)
            {
                loader.close();
            }
        }
    }

    static List<GameType> listedIn(final JarVersion loader)
    {
        return Stream.concat(ServiceLoader.load(GameType.class, loader).stream()
            .filter((provider) -> provider.type().getClassLoader() == loader)
            .map(ServiceLoader.Provider::get), EngineType.listedIn(loader.file(), loader.version(), loader).stream())
            .toList();
    }

    private static List<GameType> typesOf(final JarVersion loader)
    {
        final List<GameType> types = listedIn(loader);
        if (types.isEmpty())
        {
            throw new IllegalArgumentException(
                "it lists no game type in META-INF/services/" + GameType.class.getName() +
                ", and has no file in " + EngineFile.FOLDER);
        }
        types.forEach(GameTypeValidator::check);
        types.forEach(ConfigFiles::check);
        // This may run the static initializer of a game, whose failure is that of the jar.
        types.forEach(GameType::leaderboards);
        types.stream().filter(TypedGameType.class::isInstance)
            .forEach((type) -> ((TypedGameType<?, ?>)type).findConstants());
        loader.loadServices();
        return types;
    }
}
